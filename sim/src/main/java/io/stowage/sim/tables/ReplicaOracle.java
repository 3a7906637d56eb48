package io.stowage.sim.tables;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.sim.tables.Disk.Name;
import io.stowage.sim.tables.ReplicaDaemon.Stored;
import io.stowage.sim.tables.ReplicaManager.Life;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks S31: what reads return, what the disks hold when a write is acknowledged, and that replicas agree. */
final class ReplicaOracle implements ReplicaDaemon.Listener {
    static final String INVARIANT = "S31";

    /** The stamp of a cell in a damaged block. */
    private static final long UNKNOWN = Cells.GARBAGE - 1;

    /** A write, from its call. */
    static final class Write {
        final long stamp;
        final long extent;
        final int from;
        final int to;
        private final Set<Integer> storedOn = new HashSet<>();

        /** The newest stamp that was certain in its range when it was called. */
        private long follows;

        /** The extent's replica count when the write was last sent. It may rise before the write ends. */
        private int replicas;

        /** Whether it was sent to current replicas in two racks. */
        private boolean wasSentToTwoRacks;

        private long generation;

        private Write(final long stamp, final long extent, final int from, final int to) {
            this.stamp = stamp;
            this.extent = extent;
            this.from = from;
            this.to = to;
        }
    }

    /** A read, from its call. */
    static final class Read {
        private final long stamp;
        private final long extent;
        private final int from;
        private final int to;

        /** The oldest stamp that it may return for each cell of the extent. */
        private final long[] oldest;

        private final boolean precedesDeletion;
        private final boolean followsDeletion;

        private Read(final long stamp, final long extent, final int from, final int to, final Content content) {
            this.stamp = stamp;
            this.extent = extent;
            this.from = from;
            this.to = to;
            oldest = content.certain.clone();
            precedesDeletion = content.existence == Existence.EXISTS;
            followsDeletion = content.existence == Existence.DELETED;
        }
    }

    private enum Existence {
        EXISTS,
        DELETING,
        DELETED
    }

    /** What is known about one extent. */
    private static final class Content {
        /** For each cell, the newest stamp that was acknowledged or read. */
        final long[] certain = new long[Cells.COUNT];

        final List<Read> reads = new ArrayList<>();

        /** The stamps of all cells, as the first segment with each generation had them. */
        final Map<Long, long[]> versions = new HashMap<>();

        /** The chunks that have lost a segment of it. */
        final Set<Integer> damaged = new HashSet<>();

        long lastGeneration;
        Existence existence = Existence.EXISTS;
    }

    final RackOracle racks;

    private final History history;
    private final Map<Integer, ReplicaDaemon> daemons;
    private final Map<Long, Content> contents = new HashMap<>();
    private final Map<Long, Write> writes = new HashMap<>();
    private int calls;

    ReplicaOracle(final History history, final Map<Integer, ReplicaDaemon> daemons, final RackOracle racks) {
        this.racks = racks;
        this.history = history;
        this.daemons = daemons;
    }

    void require(final boolean holds, final Supplier<String> violation) {
        history.require(holds, INVARIANT, violation);
    }

    private Content content(final long id) {
        return contents.computeIfAbsent(id, _ -> new Content());
    }

    // Writes

    Write onWrite(final int process, final long id, final int from, final int to) {
        final Write write = new Write(Cells.stamp(process, ++calls), id, from, to);
        write.follows = Arrays.stream(content(id).certain, from, to).max().orElse(0);
        writes.put(write.stamp, write);
        return write;
    }

    /** Returns the application's writes that a request carries; none for a block of a copy, a repair or an empty write. */
    private List<Write> carriedBy(final SegmentRequest request) {
        if (request.generation() == 0 || request.generation() == request.expectedGeneration()) {
            return List.of();
        }
        return Cells.rangesOf(request).stream()
                .flatMap(range -> IntStream.range(0, range.data().length / Cells.BYTES)
                        .mapToObj(cell -> writes.get(Cells.stampAt(range.data(), cell))))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    void onSent(final ReplicaManager sender, final SegmentRequest request) {
        final List<Write> carried = carriedBy(request);
        final Extent extent = sender.table.extent(request.extent());
        if (carried.isEmpty() || extent == null || !extent.currentChunks().contains(request.chunk())) {
            return;
        }
        if (carried.size() > 1) {
            history.count(request.operation() == Operation.WRITE ? "adjacent writes joined" : "separate writes joined");
        }
        for (final Write write : carried) {
            write.wasSentToTwoRacks |= racks.span(extent.currentChunks());
            write.replicas = sender.table.knownReplicas(extent);
        }
        if (sender.life == Life.RUNNING) {
            checkNewGeneration(carried, request.generation());
            checkNoOtherWrite(carried.getFirst(), request.generation(), extent);
        }
    }

    private void checkNewGeneration(final List<Write> carried, final long generation) {
        final Content content = content(carried.getFirst().extent);
        for (final Write write : carried) {
            require(
                    generation == write.generation || generation > content.lastGeneration,
                    () -> Cells.describe(write.stamp) + " has the generation " + generation + ", after a write with "
                            + content.lastGeneration);
            write.generation = generation;
        }
        content.lastGeneration = generation;
    }

    /** A later keeper could not choose between two unfinished writes. */
    private void checkNoOtherWrite(final Write write, final long generation, final Extent extent) {
        for (final int chunk : extent.currentChunks()) {
            final long found = generation(extent, chunk);
            require(
                    found <= extent.generation() || found == generation,
                    () -> Cells.describe(write.stamp) + " was sent while chunk " + chunk
                            + " has the unfinished generation " + found + " of " + extent);
        }
    }

    @Override
    public void onStored(final SegmentRequest request, final Stored result) {
        carriedBy(request).forEach(write -> write.storedOn.add(request.chunk()));
        if (result.generation != 0) {
            checkVersion(request.extent(), result);
        }
    }

    /** Checks that a generation always stands for the same data, on any disk and at any time. */
    private void checkVersion(final long id, final Stored stored) {
        final long[] stamps = new long[Cells.COUNT];
        Arrays.setAll(stamps, cell -> stored.isDamagedAt(cell) ? UNKNOWN : Cells.stampAt(stored.data, cell));
        final long[] known = content(id).versions.computeIfAbsent(stored.generation, _ -> stamps);
        for (int cell = 0; cell < Cells.COUNT; cell++) {
            known[cell] = known[cell] == UNKNOWN ? stamps[cell] : known[cell];
            final long first = known[cell];
            final long second = stamps[cell] == UNKNOWN ? first : stamps[cell];
            require(
                    first == second,
                    () -> "generation " + stored.generation + " of extent " + id + " has both " + Cells.describe(first)
                            + " and " + Cells.describe(second) + " in one cell");
        }
    }

    void onAcknowledged(final ReplicaManager manager, final Write write) {
        history.count(manager.life == Life.RUNNING ? "write acknowledged" : "write acknowledged after a takeover");
        require(
                write.follows < write.stamp,
                () -> Cells.describe(write.stamp) + " was acknowledged after " + Cells.describe(write.follows));
        final Extent durable = manager.table.onDisk(write.extent);
        if (manager.life == Life.RUNNING && durable != null && write.from < write.to) {
            requireDurable(write, durable, manager.settings.writeQuorum);
            if (write.wasSentToTwoRacks) {
                racks.onAcknowledged(manager, write.stamp, write.storedOn);
            }
        }
        onCertain(write);
    }

    private void requireDurable(final Write write, final Extent durable, final int configuredQuorum) {
        final int replicas = write.replicas;
        final int quorum = configuredQuorum == 0 ? (replicas + 1) / 2 : Math.min(configuredQuorum, replicas);
        final Supplier<String> acknowledged = () -> Cells.describe(write.stamp) + " was acknowledged, but ";
        require(
                write.storedOn.size() >= quorum,
                () -> acknowledged.get() + "only " + write.storedOn + " of " + durable + " have stored it");
        require(durable.generation() > 0, () -> acknowledged.get() + "a restart would find its extent unwritten");
        for (final int chunk : durable.currentChunks()) {
            final Stored stored = stored(durable, chunk);
            require(
                    isDamaged(write.extent, chunk)
                            || (stored != null
                                    && (stored.isDamagedAt(write.from)
                                            || Cells.stampAt(stored.data, write.from) >= write.stamp)),
                    () -> acknowledged.get() + "chunk " + chunk + " lacks it, and is current in " + durable);
        }
    }

    /** Notes a write that every later read must see. That includes the waiting reads of its own process. */
    void onCertain(final Write write) {
        final Content content = content(write.extent);
        raise(content.certain, write);
        for (final Read read : content.reads) {
            if (Cells.processOf(read.stamp) == Cells.processOf(write.stamp) && read.stamp > write.stamp) {
                raise(read.oldest, write);
            }
        }
    }

    private static void raise(final long[] stamps, final Write write) {
        for (int cell = write.from; cell < write.to; cell++) {
            stamps[cell] = Math.max(stamps[cell], write.stamp);
        }
    }

    // Reads

    Read onRead(final ReplicaManager manager, final long id, final int from, final int to) {
        final Read read = new Read(Cells.stamp(manager.number, ++calls), id, from, to, content(id));
        content(id).reads.add(read);
        return read;
    }

    /** Judges the end of a read. {@code data} is null if it has failed. */
    void onReadEnded(final Read read, final byte @Nullable [] data) {
        content(read.extent).reads.remove(read);
        if (data != null) {
            history.count("read checked");
            require(data.length == (read.to - read.from) * Cells.BYTES, () -> "a read has " + data.length + " bytes");
            for (int cell = read.from; cell < read.to; cell++) {
                checkCell(read, cell, Cells.stampAt(data, cell - read.from));
            }
        }
    }

    private void checkCell(final Read read, final int cell, final long found) {
        final Content content = content(read.extent);
        final Supplier<String> returned = () -> Cells.describe(read.stamp) + " read " + Cells.describe(found)
                + " in cell " + cell + " of extent " + read.extent;
        if (found == 0 && !read.precedesDeletion) {
            return;
        }
        final Write write = writes.get(found);
        require(
                found == 0 || (write != null && write.extent == read.extent && write.from <= cell && cell < write.to),
                () -> returned.get() + ", where it was never written");
        require(found < read.stamp, () -> returned.get() + ", which is a later call");
        require(found >= read.oldest[cell], () -> returned.get() + ", after " + Cells.describe(read.oldest[cell]));
        require(!read.followsDeletion, () -> returned.get() + ", after its deletion");
        content.certain[cell] = Math.max(content.certain[cell], found);
    }

    // Deletions and damage

    void onDeleting(final long id) {
        if (exists(id)) {
            content(id).existence = Existence.DELETING;
        }
    }

    void onDeleted(final long id) {
        content(id).existence = Existence.DELETED;
    }

    /** Returns false once the application has begun to delete the extent. */
    boolean exists(final long id) {
        return content(id).existence == Existence.EXISTS;
    }

    void onDamaged(final long id, final int chunk) {
        content(id).damaged.add(chunk);
    }

    private boolean isDamaged(final long id, final int chunk) {
        return daemon(chunk).isDestroyed || content(id).damaged.contains(chunk);
    }

    /** Returns whether an extent has another current replica that is as new as the table and this chunk's. */
    boolean canSpare(final Extent extent, final int chunk) {
        final long needed = Math.max(extent.generation(), generation(extent, chunk));
        return !extent.currentChunks().contains(chunk)
                || extent.currentChunks().stream().anyMatch(other -> other != chunk && holds(extent, other, needed));
    }

    /** Returns whether the loss of a segment has left no current replica with the table's generation. */
    boolean isDestroyed(final Extent extent) {
        return extent.currentChunks().stream().anyMatch(chunk -> isDamaged(extent.id(), chunk))
                && extent.currentChunks().stream().noneMatch(chunk -> holds(extent, chunk, extent.generation()));
    }

    // The disks

    private boolean holds(final Extent extent, final int chunk, final long generation) {
        return !daemon(chunk).disk.isGone() && generation(extent, chunk) >= generation;
    }

    private ReplicaDaemon daemon(final int chunk) {
        return Objects.requireNonNull(daemons.get(chunk));
    }

    private @Nullable Stored stored(final Extent extent, final int chunk) {
        return daemon(chunk).segments.get(Name.of(extent));
    }

    private long generation(final Extent extent, final int chunk) {
        final Stored stored = stored(extent, chunk);
        return stored == null ? 0 : stored.generation;
    }

    /** Returns whether all segments are current, and have the table's generation. */
    boolean isWhole(final Extent extent) {
        return extent.currentChunks().size() == extent.segments().size()
                && extent.currentChunks().stream()
                        .allMatch(chunk ->
                                !daemon(chunk).disk.isGone() && generation(extent, chunk) == extent.generation());
    }

    /** Returns the blocks that no current replica has intact. */
    BitSet lostBlocks(final Extent extent) {
        final List<BitSet> replicas = extent.currentChunks().stream()
                .filter(chunk -> holds(extent, chunk, extent.generation()))
                .map(chunk -> stored(extent, chunk))
                .filter(Objects::nonNull)
                .map(stored -> stored.damagedBlocks)
                .toList();
        final BitSet lost =
                replicas.isEmpty() ? new BitSet() : (BitSet) replicas.getFirst().clone();
        replicas.forEach(lost::and);
        return lost;
    }

    /** Checks that current replicas with the same generation have the same data. */
    void checkReplicas(final Extent extent) {
        final Map<Long, Stored> byGeneration = new HashMap<>();
        for (final int chunk : extent.currentChunks()) {
            final Stored stored = stored(extent, chunk);
            if (stored != null && stored.generation > 0) {
                final Stored sibling = byGeneration.computeIfAbsent(stored.generation, _ -> stored);
                for (int cell = 0; cell < Cells.COUNT; cell++) {
                    final long first = Cells.stampAt(stored.data, cell);
                    final long second = Cells.stampAt(sibling.data, cell);
                    require(
                            first == second || stored.isDamagedAt(cell) || sibling.isDamagedAt(cell),
                            () -> "two replicas of generation " + stored.generation + " have " + Cells.describe(first)
                                    + " and " + Cells.describe(second) + " in one cell of " + extent);
                }
            }
        }
    }
}
