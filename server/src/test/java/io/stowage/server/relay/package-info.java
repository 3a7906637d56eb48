/** Tests of the batches of TLS clients. */
@NullMarked
package io.stowage.server.relay;

import org.jspecify.annotations.NullMarked;
