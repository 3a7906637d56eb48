package io.stowage.server.session;

import io.aeron.Image;
import io.stowage.codecs.wire.HostPort;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One subscription that clients publish to, and which session speaks on which of its images. Aeron's session ids are unique
 * within a subscription only, so that each has a map of its own.
 */
public final class Origin {
    private final String name;
    private final Int2ObjectHashMap<Session> sessionByImage = new Int2ObjectHashMap<>();

    /** An origin without sessions. */
    public Origin(final String name) {
        this.name = name;
    }

    /** The session on an image: the session, or null if none was asked for yet or it is over. */
    public @Nullable Session sessionOf(final int aeronSessionId) {
        return sessionByImage.get(aeronSessionId);
    }

    /** The address that an image comes from: address without port; empty for IPC. */
    static String hostOf(final Image image) {
        final String identity = image.sourceIdentity();
        return identity.startsWith("aeron:ipc") ? "" : HostPort.beforePort(identity);
    }

    void tie(final int aeronSessionId, final Session session) {
        sessionByImage.put(aeronSessionId, session);
    }

    void untie(final Session session) {
        final int aeronSessionId = session.attempt().aeronSessionId();
        if (sessionByImage.get(aeronSessionId) == session) {
            sessionByImage.remove(aeronSessionId);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
