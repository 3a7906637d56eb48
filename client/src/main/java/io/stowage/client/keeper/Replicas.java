package io.stowage.client.keeper;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.keeper.internal.replicas.ReplicaSettings;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Reads and writes replicated extents. Get it from {@link ExtentKeeper#replicas}.
 *
 * {@snippet :
 * ExtentKeeper keeper = ExtentKeeper.connect(new ExtentKeeper.Context(session, table, new Replicas.Context(transport)));
 * keeper.allocate(id, kind)
 *         .thenCompose(extent -> keeper.replicas().write(id, 0, data))
 *         .thenCompose(written -> keeper.replicas().read(id, 0, data.length));
 * }
 *
 * <p>The application supplies a {@link SegmentTransport} to its daemons, and each daemon a {@link SegmentStorage}. This
 * class takes care of generations, stale marks, fencing, timeouts and retries. Write an extent only through it.
 *
 * <p>No method blocks. {@link ExtentKeeper#poll()} starts the requests and completes their futures, whose callbacks may
 * call this class and the keeper, but not {@code poll()}. Like the keeper, it is not thread-safe. A call
 * during another thread's poll throws an {@link IllegalStateException}.
 *
 * <p>Requests take effect in the order of the calls. The waiting writes to one extent travel together, and a read waits for
 * the earlier writes that overlap it. Everything else runs concurrently.
 *
 * <p>A future fails with:
 *
 * <ul>
 *   <li>an {@link IOException} if the request {@link Context#timeoutNs times out}, the {@link Context#maxQueuedBytes queue}
 *       is full, or the extent is lost or deleted;
 *   <li>an {@link IllegalArgumentException} if the range is not within the extent, or too long for the transport;
 *   <li>an {@link UnsupportedOperationException} if the extent is erasure-coded;
 *   <li>a {@link StowageException} if the keeper is closed or {@link ExtentKeeper#isStopped stopped}.
 * </ul>
 */
public final class Replicas {
    private final Keeper keeper;
    private final Runnable threadCheck;

    Replicas(final Keeper keeper, final Runnable threadCheck) {
        this.threadCheck = threadCheck;
        this.keeper = keeper;
    }

    /**
     * Reads from one current replica, and tries the others if that fails. It prefers a replica on the policy's attached
     * node, and otherwise uses them in turn. It also {@link ExtentKeeper#touch records the access}.
     *
     * <p>Bytes that were never written are zeros. So is an extent that is not in the table, as a thin volume needs. If
     * the disks have {@link ExtentKeeper#unknownExtents unexplained segments} of it, the read fails instead.
     *
     * @param id the extent id.
     * @param offset the position in the extent.
     * @param length the number of bytes.
     * @return a future of exactly that many bytes.
     * @throws IllegalArgumentException if the offset or length is negative.
     */
    public CompletableFuture<byte[]> read(final long id, final long offset, final int length) {
        threadCheck.run();
        return keeper.read(id, offset, length);
    }

    /**
     * Writes to all current replicas of an allocated extent, and {@link ExtentKeeper#touch records the access}.
     *
     * @param id the extent id.
     * @param offset the position in the extent.
     * @param data the bytes, which this method copies. An empty write creates the segments of an unwritten extent.
     * @return a future that succeeds once a {@link Context#writeQuorum quorum} has stored the data, and the table has the
     *     other replicas as stale. A write that fails or is cancelled may still take effect, but not after a later write.
     * @throws IllegalArgumentException if the offset is negative.
     */
    public CompletableFuture<Void> write(final long id, final long offset, final byte[] data) {
        threadCheck.run();
        return keeper.write(id, offset, data);
    }

    /**
     * Makes a range of an allocated extent read as zeros, and lets the daemons free its space if the extent is thin. It
     * is ordered like a write, but does not count as an access.
     *
     * @param id the extent id.
     * @param offset the position in the extent.
     * @param length the number of bytes.
     * @return a future like that of a write. If it fails, any part of the range may have been discarded.
     * @throws IllegalArgumentException if the offset or length is negative.
     */
    public CompletableFuture<Void> discard(final long id, final long offset, final long length) {
        threadCheck.run();
        return keeper.discard(id, offset, length);
    }

    /**
     * Waits for the turn to write an erasure-coded extent, which a conversion may make a replicated one and back. The
     * application then writes the shards, marks those stale that missed the write, and records the generation.
     *
     * @param id the extent id.
     * @param offset the position in the extent, not in a shard.
     * @param length the number of bytes.
     * @return a future of the turn; always close it. It fails with an {@link UnsupportedOperationException} if the extent
     *     is replicated by then.
     * @throws IllegalArgumentException if the offset or length is negative.
     */
    public CompletableFuture<ShardWrite> beginShardWrite(final long id, final long offset, final long length) {
        threadCheck.run();
        return keeper.beginShardWrite(id, offset, length);
    }

    /** Configuration of {@link Replicas}, with fluent setters. Give it to an {@link ExtentKeeper.Context}. */
    public static final class Context {
        final ReplicaSettings settings;

        /**
         * Creates a context with defaults for all optional settings.
         *
         * @param transport access to the storage daemons.
         */
        public Context(final SegmentTransport transport) {
            settings = new ReplicaSettings(Objects.requireNonNull(transport));
        }

        /**
         * Sets how many replicas must store a write before it succeeds. With fewer current replicas, writes wait for the
         * repair.
         *
         * @param replicas the number, of which an extent needs at most all its replicas. By default, half of them,
         *     rounded up: two of three, and one of two.
         * @return this context.
         */
        public Context writeQuorum(final int replicas) {
            settings.writeQuorum = (int) requirePositive("the write quorum", replicas);
            return this;
        }

        /**
         * Sets how long a daemon may take to reply. After that, a read tries another replica, and a write marks this one
         * stale. A request gets a second more for every 2 MiB that it moves or preallocates, and a listing a minute more.
         * The time that it waits behind earlier requests does not count, up to a quarter of {@link #timeoutNs}.
         *
         * @param timeoutNs the limit in nanoseconds; five seconds by default.
         * @return this context.
         */
        public Context replyTimeoutNs(final long timeoutNs) {
            settings.replyTimeoutNs = requirePositive("a timeout", timeoutNs);
            return this;
        }

        /**
         * Sets how long a read or write may wait and be retried before its future fails.
         *
         * @param timeoutNs the limit in nanoseconds; one minute by default.
         * @return this context.
         */
        public Context timeoutNs(final long timeoutNs) {
            settings.timeoutNs = requirePositive("a timeout", timeoutNs);
            return this;
        }

        /**
         * Sets the limit for the data of all unfinished reads and writes, of which each counts as at least 16 KiB. One
         * extent may use a quarter of it, but always one request. Further requests fail at once.
         *
         * @param bytes the limit; 256 MiB by default.
         * @return this context.
         */
        public Context maxQueuedBytes(final long bytes) {
            settings.maxQueuedBytes = requirePositive("the queue's limit", bytes);
            return this;
        }

        /**
         * Gives the keeper the application's own disks, for example to copy and convert erasure-coded extents. Copies
         * are then {@link ExtentKeeper.Context#adaptiveCopies adaptive} only on request.
         *
         * @param wrapper receives the SDK's disks, and returns those that the keeper is to call. They must
         *     {@link Disks#usesFencing use fencing}, and should pass on whatever they do not change, on the keeper's thread.
         * @return this context.
         */
        public Context disks(final Function<TieredDisks, TieredDisks> wrapper) {
            settings.disks = Objects.requireNonNull(wrapper);
            return this;
        }

        private static long requirePositive(final String name, final long value) {
            if (value <= 0) {
                throw new IllegalArgumentException(name + " must be positive, found " + value);
            }
            return value;
        }
    }
}
