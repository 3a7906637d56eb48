/** Tests of the TLS listener. */
@NullMarked
package io.stowage.server.door;

import org.jspecify.annotations.NullMarked;
