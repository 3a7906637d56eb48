package io.stowage.client.keeper;

import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.agrona.collections.Hashing;

/**
 * Lets a storage daemon reject the calls of a replaced extent manager, and a late call that a newer one for the same
 * segment has superseded. Use one for each disk and extent manager. Thread-safe.
 *
 * <p>The order within an epoch is kept in memory, so a call of {@link #change} must not outlive the daemon's process, as
 * it could in a durable queue. The requests of a {@link SegmentServer} may.
 */
public final class SegmentFence {
    private static final int STRIPES = 64;
    private static final int SEGMENTS_PER_STRIPE = 1_024;
    /** The epoch and its complement; then a sequence and its check, which an older file lacks. */
    private static final int FILE_BYTES = 4 * Long.BYTES;

    /** A write, a step of a copy, or a deletion. */
    @FunctionalInterface
    public interface Change {
        /**
         * Makes the change.
         *
         * @throws IOException if the disk fails.
         */
        void run() throws IOException;
    }

    private record Name(Tier tier, long extent) {}

    /** The sequences of the most recently changed segments. */
    private static final class Stripe {
        private final LinkedHashMap<Name, Long> sequences = new LinkedHashMap<>();
        /** The highest sequence that was forgotten, which applies to every segment without an entry. */
        private long floor;

        Stripe(final long floor) {
            this.floor = floor;
        }

        synchronized void change(final Name name, final long sequence, final Change change) throws IOException {
            if (sequence < sequences.getOrDefault(name, floor)) {
                throw new FencedException("a newer call for extent " + name.extent + " has superseded this one");
            }
            sequences.putLast(name, sequence);
            if (sequences.size() > SEGMENTS_PER_STRIPE) {
                floor = Math.max(floor, sequences.pollFirstEntry().getValue());
            }
            change.run();
        }
    }

    private final Path file;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Stripe[] stripes = new Stripe[STRIPES];
    private volatile long epoch;
    private volatile long storedEpoch;

    /** After a restart, no change with a lower sequence is accepted. Guarded by {@link #stripes}. */
    private long storedSequence;

    private SegmentFence(final Path file, final long epoch, final long sequence) {
        this.file = file;
        this.epoch = epoch;
        storedEpoch = epoch;
        storedSequence = sequence;
        Arrays.setAll(stripes, ignored -> new Stripe(sequence));
    }

    /**
     * Reads the stored epoch, if there is one.
     *
     * @param file a file on the disk that it protects; it is created with the first epoch.
     * @return the fence.
     * @throws IOException if the file cannot be read or is damaged.
     */
    public static SegmentFence open(final Path file) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            channel.read(bytes, 0);
        } catch (final NoSuchFileException ignored) {
            // Like the zeros that an interrupted first write can leave.
        }
        final long epoch = bytes.getLong(0);
        final long check = bytes.getLong(Long.BYTES);
        if (check != ~epoch && (epoch | check) != 0) {
            throw new IOException(
                    file + " is damaged; make sure that no replaced extent manager is running, then delete it");
        }
        // The check includes the epoch, because a daemon of 0.8 overwrites only that.
        final long sequence = bytes.getLong(2 * Long.BYTES);
        return new SegmentFence(file, epoch, bytes.getLong(3 * Long.BYTES) == (~sequence ^ epoch) ? sequence : 0);
    }

    /**
     * Implements {@link Disks#fence}: waits for the running changes, and rejects all lower epochs from then on. A disk
     * that cannot store the epoch can still be read, but takes no change until it can.
     *
     * @param next the caller's epoch.
     * @return the highest epoch so far, which is above {@code next} if the caller is rejected.
     */
    public long raise(final long next) {
        try {
            advance(next);
        } catch (final IOException ignored) {
            // The next change tries again, and reports the failure.
        }
        return epoch;
    }

    /**
     * Rejects a read by a replaced extent manager, whose table may lead to outdated data.
     *
     * @param token the request's token; only its epoch counts.
     * @throws FencedException if a higher epoch has been seen.
     */
    public void checkEpoch(final FencingToken token) throws FencedException {
        if (token.epoch() < epoch) {
            throw new FencedException(
                    "this extent manager was replaced: its epoch is " + token.epoch() + ", and the disk's is " + epoch);
        }
    }

    /**
     * Changes a segment, unless a call with a newer token has arrived for it. Calls may share a token. The changes of
     * one segment run one at a time, so read the whole request first: a frozen sender must not hold up its successor.
     *
     * @param token the request's token.
     * @param tier the tier of the segment; any constant if the disk has no tiers.
     * @param extent the id of its extent.
     * @param change runs on this thread, and must not call this fence.
     * @throws FencedException if the call is rejected.
     * @throws IOException if the change fails, or a new epoch cannot be stored.
     */
    public void change(final FencingToken token, final Tier tier, final long extent, final Change change)
            throws IOException {
        advance(token.epoch());
        lock.readLock().lock();
        try {
            checkEpoch(token);
            stripes[Hashing.hash(extent, STRIPES - 1)].change(new Name(tier, extent), token.sequence(), change);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Makes a restarted daemon reject every change before this one. Call it from within that change. */
    void storeSequence(final long sequence) throws IOException {
        synchronized (stripes) {
            if (sequence > storedSequence) {
                store(sequence);
            }
        }
    }

    private void advance(final long next) throws IOException {
        if (next <= storedEpoch || next < epoch) {
            return;
        }
        lock.writeLock().lock();
        try {
            if (next > epoch) {
                epoch = next;
                Arrays.setAll(stripes, ignored -> new Stripe(0));
            }
            synchronized (stripes) {
                // Another thread may have stored this epoch meanwhile, and a sequence with it.
                store(epoch == storedEpoch ? storedSequence : 0);
            }
            DurableFiles.forceDirectory(
                    Objects.requireNonNull(file.toAbsolutePath().getParent()));
            storedEpoch = epoch;
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Within one sector and in place, so that it is atomic and also works on a full disk. */
    private void store(final long sequence) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            final ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES)
                    .putLong(epoch)
                    .putLong(~epoch)
                    .putLong(sequence)
                    .putLong(~sequence ^ epoch)
                    .flip();
            while (bytes.hasRemaining()) {
                channel.write(bytes, bytes.position());
            }
            channel.force(false);
        }
        storedSequence = sequence;
    }
}
