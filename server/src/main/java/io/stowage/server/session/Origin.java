package io.stowage.server.session;

import io.aeron.Image;
import io.stowage.codecs.wire.HostPort;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps the incoming streams (Aeron images) of one subscription to client sessions. Each subscription needs its own map,
 * because Aeron's session IDs are unique only within it.
 */
public final class Origin {
    private final String name;
    private final Int2ObjectHashMap<Session> sessionByImage = new Int2ObjectHashMap<>();

    public Origin(final String name) {
        this.name = name;
    }

    /** Returns the client session that uses the given Aeron stream, or null if there is none. */
    public @Nullable Session sessionOf(final int aeronSessionId) {
        return sessionByImage.get(aeronSessionId);
    }

    /** Returns an image's source address without the port, or an empty string for IPC. */
    static String hostOf(final Image image) {
        final String identity = image.sourceIdentity();
        return identity.startsWith("aeron:ipc") ? "" : HostPort.beforePort(identity);
    }

    void bind(final int aeronSessionId, final Session session) {
        sessionByImage.put(aeronSessionId, session);
    }

    void unbind(final Session session) {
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
