/**
 * Encrypts the datagrams between members (decision 0042). A sending socket has an {@link
 * io.stowage.server.encryption.Initiator} for each destination, and a receiving socket has one {@link
 * io.stowage.server.encryption.Responder}. Both run on their socket's thread and never block.
 *
 * <p>{@link io.stowage.server.encryption.TlsCiphers} gives the JDK's TLS the same native cipher (decision 0082).
 */
@NullMarked
package io.stowage.server.encryption;

import org.jspecify.annotations.NullMarked;
