/**
 * The inbound path, from an Aeron image to a batch of validated requests.
 *
 * <p>Each frame is validated once, here. One that is truncated, unknown, unauthorised or for another cluster is refused
 * or dropped before it reaches the journal. Confined to the server thread.
 */
@NullMarked
package io.stowage.server.ingress;

import org.jspecify.annotations.NullMarked;
