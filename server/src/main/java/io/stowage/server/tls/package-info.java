/**
 * The door for TLS: one TCP port for SBE frames and for JSON over HTTPS. {@link io.stowage.server.tls.TlsDoor} has the port and the thread;
 * {@code FrameConnection} reads frames, and {@code FrameHandshakes} lets their senders in. Behind the door a client has an ordinary session
 * of the SDK with this host ({@code RelayedSession}), so roles, limits and order are those of Aeron. Only chunks, of which there are
 * thousands, go straight to the loop, on the way of datagrams ({@code ChunkRows}).
 */
@NullMarked
package io.stowage.server.tls;

import org.jspecify.annotations.NullMarked;
