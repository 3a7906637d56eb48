package io.stowage.bench.fleet;

import io.stowage.codecs.Role;
import io.stowage.engine.local.Sender;

/** Numbers of sessions: every incarnation of every sender has one of its own, and newer ones have larger numbers. */
public final class Sessions {
    private static final int IDS = 1 << 20;

    private Sessions() {}

    /** An extent manager in its first incarnation. */
    public static Sender extentManager(final int id) {
        return new Sender(Role.EXTENT_MANAGER, id, 1, ofExtentManager(id, 1));
    }

    /** A chunk in its first incarnation. */
    public static Sender chunk(final int id) {
        return new Sender(Role.CHUNK, id, 1, ofChunk(id, 1));
    }

    /** Session of an extent manager. */
    public static long ofExtentManager(final int id, final long incarnation) {
        return (incarnation * IDS + id) * 2;
    }

    /** Session of a chunk. */
    public static long ofChunk(final int id, final long incarnation) {
        return (incarnation * IDS + id) * 2 + 1;
    }
}
