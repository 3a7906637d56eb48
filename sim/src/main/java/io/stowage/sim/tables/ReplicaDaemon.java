package io.stowage.sim.tables;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.RangeStorage;
import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.codecs.Tier;
import io.stowage.sim.tables.Disk.Name;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A storage daemon: the real {@link SegmentServer} on a real directory, with the segments in memory. */
final class ReplicaDaemon {
    /** A segment's file. It ends with the last byte that was written. */
    static final class Stored {
        long generation;
        byte[] data = {};

        /** The blocks whose checksum is wrong. */
        final BitSet damagedBlocks = new BitSet();

        boolean isDamagedAt(final int cell) {
            return damagedBlocks.get(cell * Cells.BYTES / BLOCK_BYTES);
        }

        Stored copy() {
            final Stored copy = new Stored();
            copy.damagedBlocks.or(damagedBlocks);
            copy.generation = generation;
            copy.data = data.clone();
            return copy;
        }

        void put(final int offset, final byte[] bytes) {
            if (bytes.length > 0) {
                data = data.length < offset + bytes.length ? Arrays.copyOf(data, offset + bytes.length) : data;
                System.arraycopy(bytes, 0, data, offset, bytes.length);
                final int first = Math.ceilDiv(offset, BLOCK_BYTES);
                damagedBlocks.clear(first, Math.max(first, (offset + bytes.length) / BLOCK_BYTES));
            }
        }
    }

    /** Learns what the daemon does with a write. */
    interface Listener {
        void onStored(SegmentRequest request, Stored result);
    }

    final Disk disk;
    final FileFaults fileFaults;
    final Map<Name, Stored> segments = new LinkedHashMap<>();

    /** Earlier versions of the segments, to which the disk may fall back. */
    final Map<Name, Stored> snapshot = new LinkedHashMap<>();

    /** Until this time, requests wait in the daemon. */
    long hangsUntilMs;

    /** Until this time, calls of the storage may fail, before or after their effect. */
    long failsUntilMs;

    /** Until this time, the daemon may crash in a write. */
    long tearsUntilMs;

    /** Whether a fault has destroyed the disk. One that is gone otherwise was removed with the server's approval. */
    boolean isDestroyed;

    private final History history;
    private final Path directory;
    private final ChunkIdentity identity;
    private final Listener listener;

    /** What is written to the empty mount point, while the disk is not mounted. */
    private @Nullable Map<Name, Stored> mountPoint;

    /** The last change of each segment. A restart forgets one whose base generation protects it. */
    private final Map<Name, SegmentRequest> lastChanges = new HashMap<>();

    private long acceptedEpoch;
    private long mountsAtMs;
    private @Nullable SegmentServer server;
    private long servingIncarnation;

    ReplicaDaemon(final History history, final Disk disk, final Path directory, final Listener listener) {
        this.history = history;
        this.disk = disk;
        this.directory = directory;
        this.listener = listener;
        fileFaults = new FileFaults(history, directory.resolve("faults"));
        identity = new ChunkIdentity(new UUID(1, 2), disk.chunk, "10.0.0." + disk.node, disk.node);
        mount();
    }

    private void mount() {
        try {
            identity.write(Files.createDirectories(directory));
            mountPoint = null;
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    void unmountUntil(final long timeMs) throws IOException {
        Files.deleteIfExists(directory.resolve(ChunkIdentity.FILE));
        mountPoint = new LinkedHashMap<>();
        mountsAtMs = timeMs;
    }

    void endFaults() {
        hangsUntilMs = 0;
        failsUntilMs = 0;
        tearsUntilMs = 0;
        mountsAtMs = 0;
        if (!disk.isGone()) {
            disk.upFromMs = Math.min(disk.upFromMs, history.nowMs);
        }
    }

    SegmentReply serve(final SegmentRequest request) throws IOException {
        if (mountPoint != null && history.nowMs >= mountsAtMs) {
            mount();
        }
        if (server == null || servingIncarnation != disk.incarnation) {
            server = SegmentServer.open(
                    directory,
                    Cluster.EM,
                    Map.of(Tier.CAPACITY, new Storage(Tier.CAPACITY), Tier.PERFORMANCE, new Storage(Tier.PERFORMANCE)));
            servingIncarnation = disk.incarnation;
            lastChanges
                    .values()
                    .removeIf(change -> change.expectedGeneration() != 0
                            || (change.operation() == Operation.CREATE && change.generation() != 0));
        }
        final SegmentReply reply = server.serve(request);
        if (reply.status() == SegmentReply.Status.OK && request.token().epoch() != 0) {
            checkFence(request);
        }
        return reply;
    }

    private void checkFence(final SegmentRequest accepted) {
        final FencingToken token = accepted.token();
        final Supplier<String> served =
                () -> "chunk " + disk.chunk + " has served a " + accepted.operation() + " with " + token;
        history.require(
                token.epoch() >= acceptedEpoch,
                ReplicaOracle.INVARIANT,
                () -> served.get() + " after the epoch " + acceptedEpoch);
        acceptedEpoch = token.epoch();
        if (!Set.of(Operation.READ, Operation.VERIFY, Operation.FENCE, Operation.LIST)
                .contains(accepted.operation())) {
            final SegmentRequest previous = lastChanges.put(new Name(accepted.extent(), accepted.tier()), accepted);
            final FencingToken last = previous == null ? null : previous.token();
            history.require(
                    last == null || last.epoch() < token.epoch() || last.sequence() <= token.sequence(),
                    ReplicaOracle.INVARIANT,
                    () -> served.get() + " after a change with " + last);
        }
    }

    private final class Storage implements RangeStorage {
        private final Tier tier;

        Storage(final Tier tier) {
            this.tier = tier;
        }

        private Map<Name, Stored> files() throws IOException {
            mayFail();
            return Objects.requireNonNullElse(mountPoint, segments);
        }

        private void mayFail() throws IOException {
            if (history.nowMs < failsUntilMs && history.oneIn(4) && history.injects("I/O error")) {
                throw new IOException("input/output error");
            }
        }

        private Stored existing(final SegmentRequest request) throws IOException {
            final Stored stored = files().get(new Name(request.extent(), tier));
            if (stored == null) {
                throw new IOException("no such segment");
            }
            return stored;
        }

        @Override
        public long generation(final SegmentRequest request) throws IOException {
            final Stored stored = files().get(new Name(request.extent(), tier));
            return stored == null ? 0 : stored.generation;
        }

        @Override
        public byte[] read(final SegmentRequest request) throws IOException {
            final Stored stored = existing(request);
            final int damaged = stored.damagedBlocks.nextSetBit((int) (request.offset() / BLOCK_BYTES));
            if (damaged >= 0 && (long) damaged * BLOCK_BYTES < request.offset() + request.length()) {
                throw new DamagedRangeException("block " + damaged + " has a wrong checksum");
            }
            final byte[] data = stored.data;
            return Arrays.copyOfRange(data, (int) Math.min(request.offset(), data.length), (int)
                    Math.min(request.offset() + request.length(), data.length));
        }

        @Override
        public void write(final SegmentRequest request) throws IOException {
            store(existing(request), request);
        }

        @Override
        public void writeRanges(final SegmentRequest request, final List<SegmentRange> ranges) throws IOException {
            store(existing(request), request);
        }

        @Override
        public void markDamaged(final SegmentRequest request) throws IOException {
            final int first = (int) (request.offset() / BLOCK_BYTES);
            existing(request).damagedBlocks.set(first, first + (int) Math.ceilDiv(request.length(), BLOCK_BYTES));
            history.count("lost block copied as damaged");
            mayFail();
        }

        @Override
        public void create(final SegmentRequest request) throws IOException {
            final Stored stored = new Stored();
            files().put(new Name(request.extent(), tier), stored);
            store(stored, request);
        }

        private void store(final Stored stored, final SegmentRequest request) throws IOException {
            if (history.nowMs < tearsUntilMs && history.oneIn(4) && history.injects("daemon crash in a write")) {
                fileFaults.tear(stored, request);
                if (stored.generation == request.generation()) {
                    listener.onStored(request, stored);
                }
                disk.stopUntil(history.nowMs + history.random.nextInt(2_000));
                tearsUntilMs = 0;
                throw new IOException("the connection was reset");
            }
            Cells.rangesOf(request).forEach(range -> stored.put((int) range.offset(), range.data()));
            stored.generation = request.generation();
            listener.onStored(request, stored);
            mayFail();
        }

        @Override
        public void delete(final SegmentRequest request) throws IOException {
            files().remove(new Name(request.extent(), tier));
            mayFail();
        }

        @Override
        public List<StoredSegment> list() throws IOException {
            return files().entrySet().stream()
                    .filter(file -> file.getKey().tier() == tier)
                    .map(file -> new StoredSegment(file.getKey().extent(), disk.chunk, file.getValue().generation))
                    .toList();
        }
    }
}
