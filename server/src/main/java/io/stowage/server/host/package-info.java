/**
 * What a standalone server and a cluster member share: the data directory, the startup of their listeners, and the log
 * entries that a server writes itself. Start with {@code Host}.
 */
@NullMarked
package io.stowage.server.host;

import org.jspecify.annotations.NullMarked;
