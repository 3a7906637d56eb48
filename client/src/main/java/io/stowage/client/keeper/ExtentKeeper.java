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
 * Manages the extents of an application. Start here to write an extent manager.
 *
 * <p>The keeper allocates extents and reports their space, rebuilds the segments of lost chunks, refreshes stale
 * segments, drains chunks that are being removed, repairs poor spread and takes part in balancing. It also reports
 * which failures the extents survive, answers stop checks, reconciles the disks with the table, and deletes orphaned
 * segments. The application provides the metadata store ({@link ExtentTable}) and the data path ({@link Disks}).
 *
 * <p>Call {@link #poll()} at least a few dozen times a second. Not thread-safe: use the keeper from one thread, or
 * guard it and the table with the same lock. Failures that the keeper retries are reported to the session's error
 * handler.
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
     * Connects and blocks until the list of chunks has been loaded.
     *
     * @param context a context that has not been used before.
     * @return a keeper that is ready.
     * @throws StowageException if the connection is refused or times out; the message gives the cause and the remedy.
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
     * Starts connecting without blocking. The keeper retries as long as it is polled.
     *
     * @param context a context that has not been used before.
     * @return a keeper that is not ready yet.
     * @throws StowageException if the context is not valid.
     */
    public static ExtentKeeper asyncConnect(final Context context) {
        return new ExtentKeeper(context, false);
    }

    /**
     * Performs pending work, which includes calls to the {@link ExtentTable} and the {@link Disks}.
     *
     * @return the amount of work done; 0 if idle.
     */
    public int poll() {
        return client.isClosed() ? 0 : client.poll() + keeper.poll(client.protocol(), clock.nanoTime());
    }

    /**
     * Allocates chunks for an extent and saves it in the table. The keeper retries while the server is unreachable or
     * refuses for a transient reason; cancel the future to give up.
     *
     * @param id the extent id. If that extent already exists or is being allocated, it is the result.
     * @param kind the space class, size and resiliency.
     * @return a future that {@link #poll()} completes, so do not block the polling thread on it. It fails with a
     *     {@link StowageException} if retrying cannot help, or with the table's exception if the extent cannot be
     *     saved.
     */
    public CompletableFuture<Extent> allocate(final long id, final ExtentKind kind) {
        return keeper.allocate(id, kind, clock.nanoTime());
    }

    /**
     * Removes an extent from the table and releases its space. Its segments are deleted from the disks once
     * {@link ExtentTable#wasDeleted} returns true for it.
     *
     * @param id the extent id; an unknown id is not an error.
     * @throws IOException if the table fails; nothing has changed.
     */
    public void delete(final long id) throws IOException {
        keeper.delete(client.protocol(), id, clock.nanoTime());
    }

    /**
     * Marks a segment as stale because it missed a write or cannot be read. The mark is in the table when this method
     * returns; do not acknowledge the write before that. The segment is rebuilt in place, or on another chunk if its
     * own does not come back.
     *
     * @param id the extent id.
     * @param chunk the id of the segment's chunk.
     * @return false if the extent cannot spare the segment: it stays current, and the write has failed.
     * @throws IOException if the table fails; nothing has changed.
     */
    public boolean markStale(final long id, final int chunk) throws IOException {
        return keeper.markStale(id, chunk, clock.nanoTime());
    }

    /**
     * Returns whether a segment of an extent is being copied, in which case writes to the extent must wait.
     *
     * @param id the extent id.
     * @return true from the call of {@link Disks#copy} until its result is saved in the table or discarded.
     */
    public boolean isCopying(final long id) {
        return keeper.isCopying(id);
    }

    /**
     * Looks up a chunk. While the server is unreachable, the last known state is returned.
     *
     * @param id the chunk id.
     * @return the chunk's address and state, or null if it is unknown.
     */
    public @Nullable Chunk chunk(final int id) {
        return keeper.chunk(id);
    }

    /** {@return whether the keeper has a session and has loaded the list of chunks} */
    public boolean isReady() {
        return client.isReady() && keeper.knowsChunks();
    }

    /**
     * {@return whether the server has refused this keeper permanently, for example because another process took over
     * its id; if so, stop writing}
     */
    public boolean isStopped() {
        return client.state() == ExtentState.STOPPED;
    }

    /** {@return counts of outstanding work and unresolved problems} */
    public KeeperStatus status() {
        return keeper.status();
    }

    /** Closes the session. Copies in progress are not saved in the table; they are repeated after the next start. */
    @Override
    public void close() {
        client.close();
        keeper.close();
    }

    /** Configuration of an {@link ExtentKeeper}, with fluent setters. Use each context for one keeper only. */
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
         * Creates a context with defaults for all optional settings.
         *
         * @param session the connection settings, including the extent manager's sender id and incarnation.
         * @param table the extent table, as the previous run left it.
         * @param disks access to the storage daemons.
         */
        public Context(final SessionContext session, final ExtentTable table, final Disks disks) {
            this.session = session;
            this.table = table;
            this.disks = disks;
        }

        /**
         * Sets the intervals, timeouts and size limits of requests and reports.
         *
         * @param values the settings; the defaults are those of {@link ExtentSettings}.
         * @return this context.
         */
        public Context settings(final ExtentSettings values) {
            settings = values;
            return this;
        }

        /**
         * Sets how often each disk is reconciled with the table when no event calls for it sooner.
         *
         * @param intervalNs the interval in nanoseconds; ten minutes by default.
         * @return this context.
         */
        public Context compareIntervalNs(final long intervalNs) {
            if (intervalNs <= 0) {
                throw new IllegalArgumentException("an interval must be positive, found " + intervalNs + " ns");
            }
            compareIntervalNs = intervalNs;
            return this;
        }

        /**
         * Sets the maximum number of concurrent {@link Disks#copy} calls. A queued copy holds no slot and does not
         * block writes.
         *
         * @param copies the limit; 16 by default. Lower it if each copy holds a whole segment in memory. Raise it in a
         *     large cluster whose daemons copy directly to each other.
         * @return this context.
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
         * Sets whether the keeper moves segments from full chunks to empty ones when the server asks. Drains and spread
         * repair run regardless.
         *
         * @param takesPart true by default.
         * @return this context.
         */
        public Context balance(final boolean takesPart) {
            balances = takesPart;
            return this;
        }

        /**
         * Sets an optional listener for chunk changes. Repairs do not depend on it.
         *
         * @param listener called for every chunk at startup, then for each chunk that is new, has restarted, or has
         *     changed its state or address.
         * @return this context.
         */
        public Context chunkListener(final Consumer<Chunk> listener) {
            chunkListener = listener;
            return this;
        }
    }
}
