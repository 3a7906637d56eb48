package io.stowage.bench.fleet;

import io.stowage.codecs.Role;
import io.stowage.engine.local.Sender;

/** Derives a unique session id for each incarnation of each sender. Later incarnations get larger ids. */
public final class Sessions {
    private static final int IDS = 1 << 20;

    private Sessions() {}

    /** Returns the sender identity of an extent manager that has never restarted. */
    public static Sender extentManager(final int id) {
        return new Sender(Role.EXTENT_MANAGER, id, 1, ofExtentManager(id, 1));
    }

    /** Returns the sender identity of a chunk that has never restarted. */
    public static Sender chunk(final int id) {
        return new Sender(Role.CHUNK, id, 1, ofChunk(id, 1));
    }

    /** Returns an extent manager's session id. */
    public static long ofExtentManager(final int id, final long incarnation) {
        return (incarnation * IDS + id) * 2;
    }

    /** Returns a chunk's session id. */
    public static long ofChunk(final int id, final long incarnation) {
        return (incarnation * IDS + id) * 2 + 1;
    }
}
