package io.stowage.client.keeper;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the extents of an application whole. It allocates and reports them, rebuilds what a lost chunk had, empties chunks that leave, reports what the extents survive, repairs poor spread, answers stop checks, takes part in
 * balance, renews stale segments, compares
 * the disks with the table, and deletes what nobody needs. The application keeps its {@link ExtentTable} and moves the bytes, by its {@link Disks}.
 *
 * <p>Call {@link #poll()} some dozen times a second at least. Not thread-safe: use it from one thread, or under one lock together with the table. What goes wrong
 * and is tried again is told to the session's error handler.
 */
public final class ExtentKeeper implements AutoCloseable {
    private final Keeper keeper;
    private final ExtentManagerClient client;
    private final NanoClock clock;

    private ExtentKeeper(final Context context, final boolean waits) {
        final SessionContext session = context.session;
        keeper = new Keeper(
                context.table,
                context.disks,
                context.compareIntervalNs,
                context.chunkListener,
                error -> session.errorHandler().onError(error));
        final ExtentManagerClient.Context below = new ExtentManagerClient.Context()
                .session(session)
                .settings(context.settings)
                .ledger(keeper.ledger())
                .listener(keeper);
        client = waits ? ExtentManagerClient.connect(below) : ExtentManagerClient.asyncConnect(below);
        clock = session.nanoClock();
        client.protocol().repositions().maxRunning(context.maxCopies);
        keeper.attach(client.protocol(), context.balances);
    }

    /**
     * Connects, and waits until it knows the chunks.
     *
     * @param context not used before.
     * @return a keeper that is ready.
     * @throws StowageException in one line what is wrong and what to do.
     */
    public static ExtentKeeper connect(final Context context) {
        final ExtentKeeper keeper = new ExtentKeeper(context, true);
        final long startNs = keeper.clock.nanoTime();
        try {
            while (!keeper.isReady()) {
                if (keeper.clock.nanoTime() - startNs > context.session.connectTimeoutNs()) {
                    throw new StowageException("the server accepted the session but did not list its chunks in time");
                }
                context.session.idleStrategy().idle(keeper.poll());
            }
        } catch (final RuntimeException failure) {
            keeper.close();
            throw failure;
        }
        return keeper;
    }

    /**
     * Starts to connect, and goes on trying while it is polled.
     *
     * @param context not used before.
     * @return a keeper that knows no chunks yet.
     * @throws StowageException if the context is not valid.
     */
    public static ExtentKeeper asyncConnect(final Context context) {
        return new ExtentKeeper(context, false);
    }

    /**
     * Does what is due. The table and the disks are called from here.
     *
     * @return how much was done; 0 for nothing.
     */
    public int poll() {
        return client.isClosed() ? 0 : client.poll() + keeper.poll(client.protocol(), clock.nanoTime());
    }

    /**
     * Finds chunks for an extent, and saves it in the table. While the server is away, or refuses for a reason that passes by itself, it goes on asking; cancel the
     * future to give up.
     *
     * @param id   of the extent. Where it is in the table already, or has been asked for, that one is the answer.
     * @param kind class, size and resiliency.
     * @return completed by {@link #poll()}, so do not block that thread on it. Fails with a {@link StowageException} where waiting does not help, and with the table's
     *     exception if that cannot save.
     */
    public CompletableFuture<Extent> allocate(final long id, final ExtentKind kind) {
        return keeper.allocate(id, kind, clock.nanoTime());
    }

    /**
     * Removes an extent from the table, and gives its space back. Its segments are deleted from the disks once {@link ExtentTable#wasDeleted} says so.
     *
     * @param id of the extent; one that is not there is no mistake.
     * @throws IOException of the table; nothing has changed.
     */
    public void delete(final long id) throws IOException {
        keeper.delete(client.protocol(), id, clock.nanoTime());
    }

    /**
     * Tells that a segment has missed a write, or cannot be read. The table has it as stale when this returns; do not answer the write before. It is renewed in
     * its place, or elsewhere if its chunk does not come back.
     *
     * @param id    of the extent.
     * @param chunk id of the segment's chunk.
     * @return false if the extent cannot spare it: it stays current, and the write has failed.
     * @throws IOException of the table; nothing has changed.
     */
    public boolean markStale(final long id, final int chunk) throws IOException {
        return keeper.markStale(id, chunk, clock.nanoTime());
    }

    /**
     * Whether writes to an extent have to wait.
     *
     * @param id of the extent.
     * @return true from the call of {@link Disks#copy} until its result is in the table, or dropped.
     */
    public boolean isCopying(final long id) {
        return keeper.isCopying(id);
    }

    /**
     * Looks a chunk up. While the server is away, the answer is the last that it gave.
     *
     * @param id of the chunk.
     * @return its address and state; null if it is not known.
     */
    public @Nullable Chunk chunk(final int id) {
        return keeper.chunk(id);
    }

    /** {@return whether it has a session, and knows the chunks} */
    public boolean isReady() {
        return client.isReady() && keeper.knowsChunks();
    }

    /** {@return whether the server has refused it for good, as when another process has taken its id: stop writing} */
    public boolean isStopped() {
        return client.state() == ExtentState.STOPPED;
    }

    /** {@return what it has still to do} */
    public KeeperStatus status() {
        return keeper.status();
    }

    /** Ends the session. Copies that still run are not stored; the next start makes them again. */
    @Override
    public void close() {
        client.close();
        keeper.close();
    }

    /** Everything that a keeper needs; fluent, serves one keeper. */
    public static final class Context {
        private final SessionContext session;
        private final ExtentTable table;
        private final Disks disks;
        private ExtentSettings settings = new ExtentSettings();
        private long compareIntervalNs = TimeUnit.MINUTES.toNanos(10);
        private Consumer<Chunk> chunkListener = _ -> {};
        private boolean balances = true;
        private int maxCopies = 16;

        /**
         * The rest has defaults.
         *
         * @param session how to reach the server, with sender id and incarnation of the extent manager.
         * @param table   as the last run left it.
         * @param disks   the way to the storage daemons.
         */
        public Context(final SessionContext session, final ExtentTable table, final Disks disks) {
            this.session = session;
            this.table = table;
            this.disks = disks;
        }

        /**
         * Times and sizes of requests and reports.
         *
         * @param values default: those of {@link ExtentSettings}.
         * @return this.
         */
        public Context settings(final ExtentSettings values) {
            settings = values;
            return this;
        }

        /**
         * How often each disk is compared with the table where nothing puts it in doubt.
         *
         * @param intervalNs default: ten minutes.
         * @return this.
         */
        public Context compareIntervalNs(final long intervalNs) {
            if (intervalNs <= 0) {
                throw new IllegalArgumentException("an interval must be positive, found " + intervalNs + " ns");
            }
            compareIntervalNs = intervalNs;
            return this;
        }

        /**
         * How many calls of {@link Disks#copy} run at once, at most. What waits for its turn holds no slot, and lets writes pass.
         *
         * @param copies default: 16. Fewer where each holds a whole segment in memory; more where daemons copy among themselves, and the cluster is large.
         * @return this.
         */
        public Context maxCopies(final int copies) {
            if (copies < 1) {
                throw new IllegalArgumentException(
                        "the number of concurrent copies must be at least 1, found " + copies);
            }
            maxCopies = copies;
            return this;
        }

        /**
         * Whether it moves segments from full chunks to empty ones when the server asks. Chunks that leave are emptied, and poor spread is repaired, either way.
         *
         * @param takesPart default: true.
         * @return this.
         */
        public Context balance(final boolean takesPart) {
            balances = takesPart;
            return this;
        }

        /**
         * Who wants to follow the chunks. Repairs need no listener.
         *
         * @param listener hears of every chunk at the start, and then of each that is new, has restarted, or has another state or address.
         * @return this.
         */
        public Context chunkListener(final Consumer<Chunk> listener) {
            chunkListener = listener;
            return this;
        }
    }
}
