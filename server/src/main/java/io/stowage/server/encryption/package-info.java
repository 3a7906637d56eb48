/**
 * Encrypts the datagrams between members (decision 0042). A sending socket has an {@link
 * io.stowage.server.encryption.Initiator} for each destination, and a receiving socket has one {@link
 * io.stowage.server.encryption.Responder}. Both run on their socket's thread and never block.
 */
@NullMarked
package io.stowage.server.encryption;

import org.jspecify.annotations.NullMarked;
