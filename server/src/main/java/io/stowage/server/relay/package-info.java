/**
 * Carries the requests of a leader's TLS clients to the replicated log in batches, from feature level 7.
 * {@link io.stowage.server.relay.RelayLink} connects the three threads that take part.
 */
@NullMarked
package io.stowage.server.relay;

import org.jspecify.annotations.NullMarked;
