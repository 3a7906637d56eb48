/** Tests of the door for TLS. */
@NullMarked
package io.stowage.server.door;

import org.jspecify.annotations.NullMarked;
