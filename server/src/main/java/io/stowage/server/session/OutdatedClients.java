package io.stowage.server.session;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Refuses clients older than 0.8 from feature level 9 on, and keeps the level at 8 while one is connected. A level
 * never falls, so raising it beside such a client would lock that client out for good. Thread-safe.
 *
 * <p>A client that is reconnecting still counts as connected. With default settings, a reconnection takes at most the
 * connect timeout of 10 s and a delay of 5 s. The level therefore waits for two session timeouts after such a client was
 * last seen, and after this host began to serve.
 */
public final class OutdatedClients {
    /** The schema version of the oldest supported client. Release 0.N sends version N in every message header. */
    static final int OLDEST_VERSION = 8;

    private static final int REFUSING_LEVEL = FeatureLevel.V0_9;

    private final NanoClock clock;
    private final LongSupplier sessionTimeoutNs;
    private volatile int level = FeatureLevel.V0_1;
    private volatile long servingSinceNs;
    private volatile long lastSeenNs;
    private volatile boolean hasSeenAny;

    OutdatedClients(final NanoClock clock, final LongSupplier sessionTimeoutNs) {
        this.clock = clock;
        this.sessionTimeoutNs = sessionTimeoutNs;
        this.servingSinceNs = clock.nanoTime();
    }

    /** Returns the highest level that a host may reach before any client could connect to it. */
    public static int highestLevelAtStart(final Engine engine) {
        return mayHaveAny(engine) ? REFUSING_LEVEL - 1 : FeatureLevel.NEWEST;
    }

    /** A state that never had a chunk serves nobody, so there are no reconnections to wait for. */
    private static boolean mayHaveAny(final Engine engine) {
        return engine.level() < REFUSING_LEVEL && engine.nextChunkId() > 1;
    }

    /** Returns the highest level that locks out no connected client. Call it on the engine's thread. */
    public int highestLevel(final Engine engine) {
        final boolean isHeld = (mayHaveAny(engine) && isRecent(servingSinceNs))
                || (engine.level() < REFUSING_LEVEL && hasSeenAny && isRecent(lastSeenNs));
        return isHeld ? REFUSING_LEVEL - 1 : FeatureLevel.NEWEST;
    }

    /** Returns whether a client is one of those that keep the level from rising. */
    public boolean holdsLevel(final AuthenticatedClient client) {
        return client.isOutdated() && level < REFUSING_LEVEL && isRecent(client.lastSeenNs);
    }

    /** Returns the refusal for a client's schema version at the current level, or null. */
    @Nullable
    Refusal refusalOf(final int schemaVersion) {
        return refusalOf(schemaVersion, level);
    }

    static @Nullable Refusal refusalOf(final int schemaVersion, final int level) {
        if (schemaVersion >= OLDEST_VERSION || level < REFUSING_LEVEL) {
            return null;
        }
        return new Refusal(
                ResultCode.MALFORMED,
                Reason.PROTOCOL_VERSION,
                "this client is of Stowage 0." + schemaVersion + ", but feature level " + level
                        + " needs 0.8 or later; install a newer Stowage here, or rebuild the program with a newer SDK");
    }

    void onLevel(final int value) {
        if (level != value) {
            level = value;
        }
    }

    void onServing() {
        servingSinceNs = clock.nanoTime();
    }

    /** Notes that an authenticated client is connected. */
    void onSeen(final AuthenticatedClient client) {
        if (client.isOutdated()) {
            lastSeenNs = client.lastSeenNs;
            hasSeenAny = true;
        }
    }

    private boolean isRecent(final long timeNs) {
        return (clock.nanoTime() - timeNs) / 2 < sessionTimeoutNs.getAsLong();
    }
}
