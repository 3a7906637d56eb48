/** A connection to a server or a cluster: media driver, secret and session. */
@NullMarked
package io.stowage.common.connect;

import org.jspecify.annotations.NullMarked;
