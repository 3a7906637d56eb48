/**
 * The TLS listener: one TCP port for both SBE frames and JSON over HTTPS. {@link io.stowage.server.tls.TlsListener} owns
 * the port and the thread, {@code FrameConnection} reads frames, and {@code FrameHandshakes} authenticates their
 * senders. A member at feature level 7 logs its clients' requests in batches ({@code BatchedSession}). Otherwise the
 * listener relays each client through an ordinary SDK session with this server ({@code RelayedSession}). Either way,
 * roles, limits and ordering are the same as over Aeron. Only chunks, of which there are thousands, reach the main
 * loop directly, by the same path as datagrams ({@code TlsChunkSessions}). On a follower, clients wait for it to lead ({@code StandbyStreams}).
 */
@NullMarked
package io.stowage.server.tls;

import org.jspecify.annotations.NullMarked;
