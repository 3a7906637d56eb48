/** Tests of the TLS listener. */
@NullMarked
package io.stowage.server.tls;

import org.jspecify.annotations.NullMarked;
