/** Tests of the door for TLS. */
@NullMarked
package io.stowage.server.tls;

import org.jspecify.annotations.NullMarked;
