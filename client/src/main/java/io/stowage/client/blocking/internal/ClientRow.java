package io.stowage.client.blocking.internal;

import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Role;

/**
 * A client that is connected, or recently was.
 *
 * @param name the common name of its certificate, or empty.
 * @param role its role.
 * @param credential how it authenticated.
 * @param address its IP address; empty for IPC, and for Aeron in a cluster.
 * @param key the hexadecimal SHA-256 of its certificate's public key, or empty.
 * @param expiryMs when its certificate expires, in milliseconds since 1970; 0 if it has none.
 * @param idleMs the time since it was last seen connected.
 */
public record ClientRow(
        String name, Role role, CredentialKind credential, String address, String key, long expiryMs, long idleMs) {}
