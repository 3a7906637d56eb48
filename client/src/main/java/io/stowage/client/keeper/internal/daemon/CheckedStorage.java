package io.stowage.client.keeper.internal.daemon;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.RangeStorage;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.agrona.collections.Hashing;

/**
 * Calls a daemon's storage if the segment has the generation that the request expects. The check and the call are one
 * step for other threads. It knows neither the fence nor the disk's identity, which need files.
 */
@SuppressWarnings("doclint:missing")
public final class CheckedStorage {
    private static final int STRIPES = 64;
    private static final byte[] NO_DATA = {};

    private final Map<Tier, SegmentStorage> tiers;
    private final ReadWriteLock[] locks = new ReadWriteLock[STRIPES];

    public CheckedStorage(final Map<Tier, ? extends SegmentStorage> tiers) {
        // The keeper would take each segment for a leftover of the other tier, and delete it.
        if (tiers.isEmpty() || Set.copyOf(tiers.values()).size() < tiers.size()) {
            throw new IllegalArgumentException("give each tier of the disk a storage of its own");
        }
        this.tiers = Map.copyOf(tiers);
        Arrays.setAll(locks, ignored -> new ReentrantReadWriteLock());
    }

    public boolean writesRanges() {
        return tiers.values().stream().allMatch(RangeStorage.class::isInstance);
    }

    /** Serves a request that has passed the fence. {@code epoch} goes into the reply. */
    public SegmentReply serve(final SegmentRequest request, final long epoch) throws IOException {
        return switch (request.operation()) {
            case FENCE -> reply(Status.OK, epoch, 0);
            case LIST -> {
                final SegmentStorage storage = tiers.get(request.tier());
                yield new SegmentReply(Status.OK, epoch, 0, NO_DATA, storage == null ? List.of() : storage.list());
            }
            case READ, VERIFY, WRITE, WRITE_RANGES, DISCARD, MARK_DAMAGED, MAKE_THIN, CREATE, DELETE ->
                access(request, epoch);
            case COPY -> throw new IOException("this daemon does not copy from others; pass the request to DirectCopy");
        };
    }

    private SegmentReply access(final SegmentRequest request, final long epoch) throws IOException {
        final SegmentStorage storage = tiers.get(request.tier());
        if (storage == null) {
            throw new IOException("chunk " + request.chunk() + " has no storage for the tier " + request.tier());
        }
        final ReadWriteLock stripe = locks[Hashing.hash(request.extent(), STRIPES - 1)];
        final boolean isRead = request.operation() == Operation.READ || request.operation() == Operation.VERIFY;
        final Lock lock = isRead ? stripe.readLock() : stripe.writeLock();
        lock.lock();
        try {
            return isRead ? read(storage, request, epoch) : change(storage, request, epoch);
        } finally {
            lock.unlock();
        }
    }

    /** A newer segment is read too, because only the sender knows whether its own write has raised the generation. */
    private static SegmentReply read(final SegmentStorage storage, final SegmentRequest request, final long epoch)
            throws IOException {
        final long stored = storage.generation(request);
        if (stored < request.expectedGeneration()) {
            return reply(Status.OTHER_GENERATION, epoch, stored);
        }
        // At generation 0, the segment is missing or holds the remains of a failed write or copy.
        if (stored == 0 || request.length() == 0) {
            return reply(Status.OK, epoch, stored);
        }
        try {
            final byte[] data = storage.read(request);
            final Status status = storage.isVerified(request) ? Status.OK : Status.UNVERIFIED;
            return new SegmentReply(
                    status, epoch, stored, request.operation() == Operation.READ ? data : NO_DATA, List.of());
        } catch (final DamagedRangeException damaged) {
            return reply(Status.DAMAGED, epoch, stored);
        }
    }

    private static SegmentReply change(final SegmentStorage storage, final SegmentRequest request, final long epoch)
            throws IOException {
        if (request.operation() == Operation.DELETE) {
            storage.delete(request);
            return reply(Status.OK, epoch, 0);
        }
        if (request.operation() == Operation.MAKE_THIN) {
            final long stored = storage.generation(request);
            if (stored != 0) {
                storage.makeThin(request);
            }
            return reply(Status.OK, epoch, stored);
        }
        final boolean isCreation = request.operation() == Operation.CREATE;
        // Only a copy creates a segment with generation 0. The keeper's guard has permitted what it replaces.
        final long stored = isCreation && request.generation() == 0 ? 0 : storage.generation(request);
        if (!accepts(request, stored)) {
            return reply(Status.OTHER_GENERATION, epoch, stored);
        }
        // A repeated first write must not empty its segment again: a crash could then lose what was acknowledged.
        if (isCreation && (stored == 0 || stored != request.generation())) {
            storage.create(request);
        } else if (request.operation() == Operation.WRITE_RANGES) {
            if (!(storage instanceof RangeStorage ranged)) {
                throw new IOException(
                        "the storage of chunk " + request.chunk() + " cannot write several ranges at once");
            }
            ranged.writeRanges(request, Ranges.decode(request.data()));
        } else if (request.operation() == Operation.DISCARD) {
            storage.discard(request);
        } else if (request.operation() == Operation.MARK_DAMAGED) {
            storage.markDamaged(request);
        } else {
            storage.write(request);
        }
        return reply(Status.OK, epoch, request.generation());
    }

    /** On any other generation, the write would hide that the segment differs from its siblings. */
    private static boolean accepts(final SegmentRequest write, final long stored) {
        return stored == write.expectedGeneration() || stored == write.generation();
    }

    private static SegmentReply reply(final Status status, final long epoch, final long generation) {
        return new SegmentReply(status, epoch, generation, NO_DATA, List.of());
    }
}
