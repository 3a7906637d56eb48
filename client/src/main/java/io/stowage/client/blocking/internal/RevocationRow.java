package io.stowage.client.blocking.internal;

import io.stowage.codecs.RevocationKind;

/**
 * Revoked client credentials.
 *
 * @param kind what is revoked.
 * @param subject the name or key; empty for {@code SHARED}.
 * @param revokedAtMs the log time of the revocation.
 */
public record RevocationRow(RevocationKind kind, String subject, long revokedAtMs) {}
