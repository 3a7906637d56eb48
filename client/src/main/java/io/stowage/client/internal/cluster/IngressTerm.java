package io.stowage.client.internal.cluster;

import io.stowage.codecs.Role;

/**
 * Chooses the Aeron term length (log buffer size) of a client's ingress channel to a cluster. A frame can be at most an
 * eighth of a term.
 *
 * <p>Client and leader each map three terms per session and eventually touch all their pages. Chunks, of which there
 * are thousands, therefore get short terms, which are long enough for any keepalive.
 */
final class IngressTerm {
    private static final String REPORT_TERM_LENGTH = "8m";
    private static final String KEEPALIVE_TERM_LENGTH = "128k";

    private IngressTerm() {}

    /** Returns the ingress channel for a role, without an endpoint. */
    static String channelFor(final Role role, final boolean isLocal) {
        return (isLocal ? "aeron:ipc" : "aeron:udp") + "?term-length="
                + (role == Role.CHUNK ? KEEPALIVE_TERM_LENGTH : REPORT_TERM_LENGTH);
    }
}
