package io.stowage.sim.tables;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.codecs.Tier;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.tables.Disk.Content;
import io.stowage.sim.tables.Disk.Name;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks S27 and S28 from the acknowledged writes and the disks' content, without the keeper's logic. */
final class DataOracle {
    private static final String MOVED = "moved by an accepted old table";

    /** The table as it was when each version of its identity was saved. */
    final Map<Long, MemoryTable> versions = new HashMap<>();

    /** The extents that the application's volumes no longer refer to. */
    final Set<Long> deleted = new HashSet<>();

    MemoryTable right = new MemoryTable();

    /** The wrong table that a keeper has started on, until the right one has replaced its totals. */
    @Nullable
    MemoryTable wrong;

    /** Whether the disks showed that {@link #wrong} lacks a move, and the server could not vouch for it. */
    boolean isVisiblyOld;

    private final History history;
    private final Cluster cluster;
    private final String invariant;
    private final Map<Long, Long> acknowledged = new TreeMap<>();

    /** The extents to whose data the right table need not lead. It must still be kept and reported. */
    private final Map<Long, String> displaced = new HashMap<>();

    /** The extents in which a disk fault can make the keeper follow the wrong segment. */
    private final Map<Long, String> misleading = new HashMap<>();

    /** The extents that are exposed to a documented risk of loss, which is then counted. */
    private final Map<Long, String> risks = new HashMap<>();

    /** The extents whose last acknowledged write was dropped by some daemon. */
    private final Set<Long> withDroppedWrite = new HashSet<>();

    /** The extents in which a write that was not acknowledged has the generation of another write. */
    private final Set<Long> withSharedGeneration = new HashSet<>();

    /** The table of the keeper that last changed each segment. */
    private final Map<Map.Entry<Integer, Name>, MemoryTable> changedBy = new HashMap<>();

    /** By when the keeper has learnt that each copy was sealed. */
    private final Map<Map.Entry<Integer, Name>, Long> savedByMs = new HashMap<>();

    /** By when the keeper has acted on the last listing of each chunk. */
    private final Map<Integer, Long> listedByMs = new HashMap<>();

    DataOracle(final History history, final Cluster cluster, final String invariant) {
        this.history = history;
        this.cluster = cluster;
        this.invariant = invariant;
    }

    void require(final boolean holds, final Supplier<String> violation) {
        history.require(holds, invariant, violation);
    }

    private void requireOf(final long id, final boolean holds, final Supplier<String> violation) {
        if (!holds && acknowledged.containsKey(id)) {
            require(risks.containsKey(id), violation);
            history.count("exception, write lost: " + risks.getOrDefault(id, "unexplained"));
            acknowledged.remove(id);
        }
    }

    /** Notes the start of a wrong table. No listing can tell two writes apart that were given the same generation. */
    void onWrongStart(final MemoryTable table, final boolean isUnproven) {
        wrong = table;
        isVisiblyOld = isUnproven && lacksMove(table);
        for (final Extent extent : table.extents()) {
            for (final Content own : served(extent).values()) {
                if (own.write() < acknowledged.getOrDefault(extent.id(), 0L)
                        && cluster.disks.values().stream()
                                .flatMap(disk -> Stream.of(Tier.CAPACITY, Tier.PERFORMANCE)
                                        .map(tier -> disk.read(new Name(extent.id(), tier))))
                                .anyMatch(other -> other.write() > own.write()
                                        && other.generation() > 0
                                        && other.generation() <= own.generation())) {
                    risks.put(extent.id(), "an old table met a reused generation");
                }
            }
        }
    }

    /** Returns the write that these segments, by chunk, give when they are read as the extent describes them. */
    static long decode(final Extent extent, final Map<Integer, Content> segments) {
        final long write = segments.values().iterator().next().write();
        return segments.entrySet().stream()
                        .allMatch(each -> each.getValue().write() == write
                                && each.getValue().fits(extent, each.getKey()))
                ? write
                : Disk.GARBAGE;
    }

    void onAcknowledged(final long id, final long write) {
        history.count("write acknowledged");
        acknowledged.put(id, write);
        displaced.remove(id);
        misleading.remove(id);
        risks.remove(id);
        withDroppedWrite.remove(id);
        withSharedGeneration.remove(id);
    }

    /** Notes that a write begins. If it reuses a generation and fails, no listing can tell its segments from the others. */
    void onWrite(final Extent extent, final long generation) {
        if (served(extent).values().stream().anyMatch(each -> each.generation() == generation)) {
            withSharedGeneration.add(extent.id());
        }
    }

    void onWriteDropped(final long id) {
        withDroppedWrite.add(id);
    }

    /**
     * Notes that a daemon drops the copy of a segment. The keeper saves it without a listing if the other segments have
     * redundancy. Dropped writes can have taken more than that, and nothing shows it until those disks are listed.
     */
    void onCopyDropped(final long id, final int index) {
        final Extent extent = right.extent(id);
        if (extent == null
                || !withDroppedWrite.contains(id)
                || index >= extent.segments().size()) {
            return;
        }
        final int replaced = extent.segments().get(index).chunk();
        final long believed = extent.currentChunks().stream()
                .filter(chunk -> chunk != replaced)
                .count();
        final long real = served(extent).keySet().stream()
                .filter(chunk -> chunk != replaced)
                .count();
        if (believed > extent.kind().needed() && real < extent.kind().needed()) {
            misleading.put(id, "a copy and too many writes were dropped");
        }
    }

    void onListed(final Disk disk) {
        listedByMs.put(disk.chunk, history.nowMs + 5 * History.TICK_MS);
    }

    boolean isTracked(final long id) {
        return acknowledged.containsKey(id);
    }

    /** Returns whether some write is on the disks, but cannot be read through the right table. */
    boolean needsRebuild() {
        return acknowledged.keySet().stream().anyMatch(id -> !isReadable(id));
    }

    /** Makes a rebuilt table the right one. It must lead to every write that is on the disks, wherever that was left. */
    void onRebuilt(final MemoryTable table) {
        right = table;
        displaced.clear();
        misleading.clear();
    }

    void onDeleted(final long id) {
        deleted.add(id);
        acknowledged.remove(id);
    }

    /** Stops tracking a write if a disk fault or a partial overwrite has left too few of its current segments. */
    boolean forgetIfDestroyed(final long id) {
        return acknowledged.containsKey(id) && !isReferenced(id) && acknowledged.remove(id) != null;
    }

    /** Returns whether a segment that the table has as current is missing, outdated or unlike its siblings. */
    boolean hasHiddenFault(final Extent extent) {
        final Map<Integer, Content> served = served(extent);
        return served.size() < extent.currentChunks().size() || decode(extent, served) == Disk.GARBAGE;
    }

    /** Handles a stale mark for a read error that was stored while a sibling had a fault. It may be on the disk only. */
    void onReadErrorDuringFault(final long id, final boolean isVisible) {
        final String reason = "read error during an unnoticed fault";
        if (isVisible) {
            except(id, reason);
        } else {
            misleading.put(id, reason);
        }
    }

    /** Excepts an extent if the right table has just ceased to lead to its data. */
    void except(final long id, final String reason) {
        if (acknowledged.containsKey(id) && !isReferenced(id) && displaced.putIfAbsent(id, reason) == null) {
            history.count("exception: " + reason);
        }
    }

    /** Replaces a disk's files, for a fault that is not the keeper's. */
    void damage(final Disk disk, final Map<Name, Content> files) {
        final Map<Name, Content> before = disk.files;
        final MemoryTable saved = right.asOnDisk();
        disk.files = new LinkedHashMap<>(files);
        before.forEach((name, content) -> {
            if (history.nowMs <= savedByMs.getOrDefault(Map.entry(disk.chunk, name), 0L)) {
                risks.put(name.extent(), "a disk lost a finished copy while it was being saved");
            }
            if (!content.equals(disk.read(name)) && forgetIfDestroyed(name.extent())) {
                history.count("write destroyed by disk faults");
            } else if (!content.equals(disk.read(name))
                    && content.write() > acknowledged.getOrDefault(name.extent(), Long.MAX_VALUE)) {
                misleading.put(name.extent(), "disk fault after an interrupted write");
            } else if (!content.equals(disk.read(name))
                    && isCurrent(saved, disk, name)
                    && disk.read(name).generation()
                            >= Objects.requireNonNull(saved.extent(name.extent()))
                                    .generation()) {
                misleading.put(name.extent(), "rollback hidden by unsaved generations");
            } else if (!content.equals(disk.read(name))
                    && content.generation() > 0
                    && !isCurrent(saved, disk, name)
                    && right.equals(changedBy.get(Map.entry(disk.chunk, name)))
                    && history.nowMs <= listedByMs.getOrDefault(disk.chunk, 0L)) {
                misleading.put(name.extent(), "a disk lost a finished copy just after it had listed it");
            }
        });
    }

    /** Discards a disk whose removal has completed. Removing one that is down gives up its data. */
    void onRemoved(final Disk disk) {
        history.count("disk removed");
        if (!disk.isUp(history.nowMs - 1_000)) {
            damage(disk, Map.of());
        }
        for (final Name name : List.copyOf(disk.files.keySet())) {
            final long id = name.extent();
            disk.files.remove(name);
            requireOf(id, exists(id), () -> "the removal of chunk " + disk.chunk + " lost " + describe(id));
            if (wrong != null && isCurrent(right, disk, name) && leadsTo(wrong, id)) {
                except(id, MOVED);
            }
        }
    }

    /** Applies a keeper's change of a segment; null deletes it. */
    void changeByKeeper(final MemoryTable table, final Disk disk, final Name name, final @Nullable Content content) {
        final long id = name.extent();
        final Content old = disk.read(name);
        disk.files.compute(name, (_, _) -> content);
        final MemoryTable previous = changedBy.put(Map.entry(disk.chunk, name), table);
        if (!cluster.usesFencing && !table.equals(right) && !table.equals(wrong) && right.equals(previous)) {
            risks.put(id, "a replaced manager changed its successor's copy");
        }
        if (content != null && content.generation() > 0) {
            savedByMs.put(Map.entry(disk.chunk, name), history.nowMs + 5 * History.TICK_MS);
        }
        if (table.equals(right)) {
            require(
                    !isCurrentIn(table.onDisk(id), disk, name),
                    () -> "the segment on chunk " + disk.chunk + " was changed, but a restart would find it in "
                            + table.onDisk(id));
        }
        if (old.generation() == 0) {
            return;
        }
        final Supplier<String> what = () -> "the segment on chunk " + disk.chunk + " of " + describe(id);
        requireOf(id, exists(id), () -> "a write was lost with " + what.get());
        if (table.equals(wrong)) {
            final Extent own = table.extent(id);
            final boolean isRefresh = own != null && Name.of(own).equals(name) && own.indexOf(disk.chunk) >= 0;
            require(
                    !isVisiblyOld || isRefresh || table.equals(previous),
                    () -> "a visibly old table destroyed " + what.get());
            if (isCurrent(right, disk, name) && leadsTo(table, id)) {
                except(id, MOVED);
            }
        } else if (table.equals(right)) {
            final MemoryTable recorded = versions.get(cluster.acknowledgedVersion);
            require(
                    recorded == null || !isCurrent(recorded, disk, name),
                    () -> "an unrecorded change destroyed " + what.get());
        }
    }

    private static boolean isCurrent(final MemoryTable table, final Disk disk, final Name name) {
        return isCurrentIn(table.extent(name.extent()), disk, name);
    }

    private static boolean isCurrentIn(final @Nullable Extent extent, final Disk disk, final Name name) {
        return extent != null
                && Name.of(extent).equals(name)
                && extent.currentChunks().contains(disk.chunk);
    }

    /** Returns whether a segment is missing where the table has it, while a disk that it does not name has one. */
    private boolean lacksMove(final MemoryTable table) {
        final List<Disk> disks = cluster.steadyDisks();
        return table.extents().stream()
                .anyMatch(extent -> extent.generation() > 0
                        && disks.stream()
                                .anyMatch(disk -> isCurrent(table, disk, Name.of(extent))
                                        && !disk.files.containsKey(Name.of(extent)))
                        && disks.stream()
                                .anyMatch(disk -> extent.indexOf(disk.chunk) < 0
                                        && disk.read(Name.of(extent)).generation() >= extent.generation()));
    }

    /** Checks that the right table leads to every write, counting disks that are down. */
    void checkReferences() {
        for (final long id : List.copyOf(acknowledged.keySet())) {
            if (misleading.containsKey(id)) {
                except(id, misleading.get(id));
            }
            requireOf(
                    id,
                    displaced.containsKey(id) || isReferenced(id),
                    () -> "the table no longer leads to " + describe(id));
        }
    }

    /** Returns the first extent that some read would get wrong, unless it is excepted, kept and reported. */
    Optional<String> unreadable(final Keeper keeper) {
        checkReferences();
        return acknowledged.keySet().stream()
                .filter(id -> !isReadable(id) && !risks.containsKey(id) && !isKeptAndReported(id, keeper))
                .findFirst()
                .map(this::describe);
    }

    private boolean isKeptAndReported(final long id, final Keeper keeper) {
        final List<Integer> dead = Objects.requireNonNull(right.extent(id)).currentChunks().stream()
                .filter(chunk -> cluster.disk(chunk).isGone())
                .toList();
        // Until it declares such a chunk lost, the server reports it as unresponsive.
        final boolean awaitsChunk =
                dead.stream().map(keeper::chunk).anyMatch(chunk -> chunk != null && !chunk.isLost());
        if (!dead.isEmpty() && isReferenced(id) && keeper.lostExtents().contains(id)) {
            // Its shards differ, and the keeper waits for a chunk that could complete the newer write.
            return true;
        }
        return displaced.containsKey(id)
                && exists(id)
                && (awaitsChunk
                        || keeper.lostExtents().contains(id)
                        || keeper.unknownExtents().contains(id)
                        || (!MOVED.equals(displaced.get(id))
                                && keeper.staleExtents().contains(id)));
    }

    void countReads() {
        risks.keySet().stream()
                .filter(acknowledged::containsKey)
                .forEach(id -> requireOf(id, isReadable(id) || displaced.containsKey(id), () -> describe(id)));
        acknowledged
                .keySet()
                .forEach(id -> history.count(isReadable(id) ? "extent read back" : "extent only kept and reported"));
    }

    private boolean isReadable(final long id) {
        final Extent extent = Objects.requireNonNull(right.extent(id));
        return isReferenced(id) && (decode(extent, served(extent)) != Disk.GARBAGE || differsHarmlessly(extent));
    }

    /** Returns whether replicas of one generation differ, but each has the acknowledged write or a later one. */
    private boolean differsHarmlessly(final Extent extent) {
        return withSharedGeneration.contains(extent.id())
                && served(extent).values().stream().allMatch(each -> hasWrite(extent.id(), List.of(each)));
    }

    /** Returns the segments that a reader would accept. */
    private Map<Integer, Content> served(final Extent extent) {
        final Map<Integer, Content> served = new TreeMap<>();
        extent.currentChunks()
                .forEach(chunk -> served.put(chunk, cluster.disk(chunk).read(Name.of(extent))));
        served.values().removeIf(each -> each.generation() < extent.generation());
        return served;
    }

    private boolean isReferenced(final long id) {
        return leadsTo(right, id);
    }

    private boolean leadsTo(final MemoryTable table, final long id) {
        final Extent extent = table.extent(id);
        if (extent == null) {
            return false;
        }
        final Map<Integer, Content> served = served(extent);
        served.entrySet().removeIf(each -> !each.getValue().fits(extent, each.getKey()));
        return hasWrite(id, served.values());
    }

    private boolean exists(final long id) {
        return Stream.of(Tier.CAPACITY, Tier.PERFORMANCE)
                .anyMatch(tier -> hasWrite(
                        id,
                        cluster.disks.values().stream()
                                .map(disk -> disk.read(new Name(id, tier)))
                                .toList()));
    }

    /** A later write that was interrupted may take the place of the acknowledged one. */
    private boolean hasWrite(final long id, final Collection<Content> segments) {
        final Map<Long, Integer> shardsByWrite = new HashMap<>();
        for (final Content each : segments) {
            if (each.generation() > 0
                    && each.write() >= acknowledged.getOrDefault(id, 0L)
                    && Integer.bitCount(shardsByWrite.merge(each.write(), 1 << each.shard(), (a, b) -> a | b))
                            >= each.needed()) {
                return true;
            }
        }
        return false;
    }

    private String describe(final long id) {
        final StringBuilder text = new StringBuilder("write " + acknowledged.get(id) + " of " + right.extent(id));
        cluster.disks.forEach((chunk, disk) -> disk.files.forEach((name, content) -> {
            if (name.extent() == id) {
                text.append("; chunk " + chunk + " " + name.tier() + " " + content);
            }
        }));
        return text.toString();
    }
}
