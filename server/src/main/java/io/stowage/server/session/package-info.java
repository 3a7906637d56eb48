/**
 * Client sessions: handshakes, roles, response channels, slow clients and timeouts.
 *
 * <p>{@link io.stowage.server.session.Admission} decides which clients get a session, also for cluster members and for
 * the datagram and TLS listeners.
 *
 * <p>A standalone server's sessions are confined to the server thread. Nothing blocks: publications are added
 * asynchronously, and each slow client's replies wait in a bounded queue.
 */
@NullMarked
package io.stowage.server.session;

import org.jspecify.annotations.NullMarked;
