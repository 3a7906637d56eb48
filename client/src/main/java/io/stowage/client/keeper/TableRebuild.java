package io.stowage.client.keeper;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.internal.ExtentTableRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.client.keeper.internal.rebuild.RebuildCheck;
import io.stowage.client.keeper.internal.rebuild.RebuildCheck.SurplusCause;
import io.stowage.client.keeper.internal.rebuild.RebuildRecord;
import io.stowage.client.keeper.internal.rebuild.RebuildRules;
import io.stowage.client.keeper.internal.rebuild.RebuildRules.Listed;
import io.stowage.client.keeper.internal.rebuild.RebuildTally;
import io.stowage.client.keeper.internal.replicas.ReplicaLink;
import io.stowage.client.keeper.internal.safety.GuardedDisks;
import io.stowage.client.space.ExtentSettings;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.TableVersions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds an extent table from the disks, starting from a backup or an empty table. No keeper may be running.
 *
 * {@snippet :
 * RebuildPlan plan = new TableRebuild(table, disks, kinds).uniqueGenerations(true).plan(session);
 * System.out.println(plan);
 * plan.apply();
 * }
 *
 * <p>It only lists the disks. They cannot bring back the application's own metadata, extents that were never written, or
 * the knowledge that an extent was deleted. Erasure codes need {@link Disks#listShardIndexes}.
 *
 * <p>It checks the kinds against the table, the listings and the server's totals. A plan that
 * {@linkplain RebuildPlan#contradictions contradicts} them cannot be applied.
 */
public final class TableRebuild {
    private static final int MAX_CONCURRENT = 16;
    /** Long enough for two heartbeats of a running keeper. */
    private static final long WATCH_NS = 5 * new ExtentSettings().heartbeatIntervalNs() / 2;

    /** Supplies what a listing cannot say. */
    @FunctionalInterface
    public interface Kinds {
        /**
         * Returns the kind with which an extent's segments in a tier were written.
         *
         * @param extent the extent id.
         * @param tier the tier in which they were listed; ignore it unless the disks are {@link TieredDisks}.
         * @return the kind, or null if it is not known. The table's is then used, if it has one in that tier.
         */
        @Nullable
        ExtentKind kindOf(long extent, Tier tier);
    }

    private record Listing(int chunk, long startNs, CompletableFuture<Iterator<DiskSegment>> segments) {}

    private final ExtentTable table;

    /** Gives the disks of an extent manager. */
    private final IntFunction<DiskAccess> disksOf;

    private final Kinds kinds;
    private boolean hasUniqueGenerations;
    private int writeQuorum = 1;
    private boolean areKindsConfirmed;
    private long confirmedSurplus;
    private long listTimeoutNs = TimeUnit.MINUTES.toNanos(5);

    /**
     * Prepares a rebuild.
     *
     * @param table this extent manager's newest remaining table, or an empty one.
     * @param disks access to the storage daemons.
     * @param kinds the extents' kinds.
     */
    public TableRebuild(final ExtentTable table, final Disks disks, final Kinds kinds) {
        this.table = table;
        disksOf = manager -> GuardedDisks.readOnly(disks);
        this.kinds = kinds;
    }

    /**
     * Prepares the rebuild of a table whose extents {@link Replicas} has written. It declares
     * {@link #uniqueGenerations}, and the context's write quorum if that is set.
     *
     * @param table this extent manager's newest remaining table, or an empty one.
     * @param replicas the context as the keeper would get it.
     * @param kinds the extents' kinds.
     */
    public TableRebuild(final ExtentTable table, final Replicas.Context replicas, final Kinds kinds) {
        this.table = table;
        disksOf = manager -> GuardedDisks.readOnly(new ReplicaLink(replicas.settings, manager).newDisks());
        this.kinds = kinds;
        hasUniqueGenerations = true;
        writeQuorum = Math.max(1, replicas.settings.writeQuorum);
    }

    /**
     * Declares that every write, even a failed one, has a generation of its own, for example from the clock. Otherwise
     * the leftover of a move looks like a current segment, so an extent with more segments than it needs is ambiguous.
     *
     * @param areUnique false by default.
     * @return this rebuild.
     */
    public TableRebuild uniqueGenerations(final boolean areUnique) {
        hasUniqueGenerations = areUnique;
        return this;
    }

    /**
     * Declares how many segments each acknowledged write has reached. An extent is ambiguous if it lacks that many, and
     * as many chunks do not answer.
     *
     * @param segments 1 by default. An erasure code has at least its number of data shards.
     * @return this rebuild.
     */
    public TableRebuild writeQuorum(final int segments) {
        if (segments < 1) {
            throw new IllegalArgumentException("the write quorum must be at least 1, found " + segments);
        }
        writeQuorum = segments;
        return this;
    }

    /**
     * Declares that an operator has verified the kinds' segment sizes and erasure codes, although the totals or the
     * listings {@linkplain RebuildPlan#contradictions contradict} them. That is needed if the server has its totals from
     * an earlier rebuild with wrong kinds. <b>With a wrong kind, reads return wrong data, and repairs destroy it.</b>
     *
     * @param areConfirmed false by default.
     * @return this rebuild.
     */
    public TableRebuild confirmKinds(final boolean areConfirmed) {
        areKindsConfirmed = areConfirmed;
        return this;
    }

    /**
     * Declares that an operator has verified the kinds' replica counts. <b>The keeper then deletes the surplus</b> that a
     * plan would otherwise {@linkplain RebuildPlan#keptSurplus keep}.
     *
     * @param segments the kept surplus of an earlier plan; 0 by default. If there is more now, all of it is still kept.
     * @return this rebuild.
     */
    public TableRebuild confirmSurplus(final long segments) {
        if (segments < 0) {
            throw new IllegalArgumentException("the surplus cannot be negative, found " + segments);
        }
        confirmedSurplus = segments;
        return this;
    }

    /**
     * Sets how long to wait for each disk's listing.
     *
     * @param timeoutNs the limit in nanoseconds; five minutes by default.
     * @return this rebuild.
     */
    public TableRebuild listTimeoutNs(final long timeoutNs) {
        if (timeoutNs <= 0) {
            throw new IllegalArgumentException("a timeout must be positive, found " + timeoutNs + " ns");
        }
        listTimeoutNs = timeoutNs;
        return this;
    }

    /**
     * Lists all disks, and blocks until the plan is made. It changes nothing.
     *
     * @param session an unused session context, as the keeper would get it.
     * @return the plan.
     * @throws StowageException if the server is unreachable, the extent manager is running, the table is not one of its
     *     own, or the disks list none of the data that it has reported.
     */
    public RebuildPlan plan(final SessionContext session) {
        try (BlockingOperator server =
                BlockingOperator.connect(session.role(Role.EXTENT_MANAGER), session.connectTimeoutNs())) {
            return plan(session, server);
        }
    }

    /**
     * Makes the plan like {@link #plan(SessionContext)}, over an existing connection.
     *
     * @param session gives only the sender id, the clock and the idle strategy.
     * @param server the connection, in any role.
     * @return the plan.
     */
    public RebuildPlan plan(final SessionContext session, final BlockingQueries server) {
        final int sender = session.senderId();
        final Optional<EmRow> before = manager(server, sender);
        final TableIdentity identity = nextIdentity(
                server, sender, new SplittableRandom(session.nanoClock().nanoTime()).nextLong());
        final List<ChunkRow> registered = server.chunks();
        final List<ChunkRow> chunks = registered.stream()
                .filter(chunk -> chunk.adminState() != AdminState.REMOVED)
                .toList();
        final Long2ObjectHashMap<List<Listed>> listed = new Long2ObjectHashMap<>();
        final Map<Integer, Boolean> hasSegments = listAll(session, chunks, listed);
        if (!before.map(EmRow::lastSeenMs).equals(manager(server, sender).map(EmRow::lastSeenMs))) {
            throw new StowageException(
                    "extent manager " + sender + " is running; stop it and its standby before a rebuild");
        }
        if (listed.isEmpty()
                && hasSegments.size() == chunks.size()
                && (before.isEmpty() || before.get().reportedBytes() > 0)) {
            throw new StowageException("no disk lists a segment of extent manager " + sender
                    + "; check its id, the cluster and the disks' mounts");
        }
        final Collection<Extent> stored = table.extents();
        stored.forEach(extent -> listed.putIfAbsent(extent.id(), List.of()));
        final RebuildRecord recorded = RebuildRecord.read(server, before.orElse(null), chunks);
        final Set<Integer> doubtful = forgottenChunks(stored, registered, recorded.hasReport());
        final Set<Integer> unlisted = new TreeSet<>();
        for (final ChunkRow chunk : chunks) {
            final int id = chunk.chunk();
            if (!hasSegments.containsKey(id)) {
                // One that was drained or rebuilt elsewhere needs a confirmation, but makes no extent ambiguous.
                (recorded.hasReport() && !recorded.holdings().containsKey(id) ? unlisted : doubtful).add(id);
            } else if (!hasSegments.get(id) && recorded.segmentsOn(id) > 0) {
                // An unmounted disk looks like an empty one.
                doubtful.add(id);
            }
        }
        final RebuildRules rules = new RebuildRules(
                kinds,
                chunks.stream().filter(each -> !unlisted.contains(each.chunk())).toList(),
                doubtful,
                recorded.drainedAmong(chunks),
                hasUniqueGenerations,
                writeQuorum);
        unlisted.addAll(doubtful);
        final RebuildTally tally = new RebuildTally();
        final List<RebuildPlan.Entry> entries = decideAll(rules, listed, tally);
        final RebuildPlan.Checks checks =
                checkKinds(new RebuildCheck(recorded, tally, unlisted.isEmpty()), tally, rules, entries);
        return new RebuildPlan(table, identity, entries, List.copyOf(unlisted), hasSegments.size(), checks);
    }

    /** Collects the contradictions, and changes the entries so that they keep a surplus that is not confirmed. */
    private RebuildPlan.Checks checkKinds(
            final RebuildCheck check,
            final RebuildTally tally,
            final RebuildRules rules,
            final List<RebuildPlan.Entry> entries) {
        final List<String> contradictions = new ArrayList<>();
        if (!areKindsConfirmed) {
            contradictions.addAll(check.encodingContradictions());
        }
        final List<RebuildTally.Group> unusual = tally.groups().stream()
                .filter(group -> check.causeOfSurplus(group) != SurplusCause.REPAIRS)
                .toList();
        final long unusualSurplus =
                unusual.stream().mapToLong(RebuildTally.Group::surplusSegments).sum();
        if (unusualSurplus <= confirmedSurplus) {
            return new RebuildPlan.Checks(check.totals(), List.copyOf(contradictions), rules.surplus(), 0);
        }
        contradictions.addAll(check.countContradictions());
        for (final RebuildTally.Group group : unusual) {
            final boolean mayBeShards = check.causeOfSurplus(group) == SurplusCause.WRONG_KIND;
            for (final RebuildTally.Surplus surplus : group.surpluses) {
                entries.set(
                        surplus.position(),
                        mayBeShards && !surplus.isProven()
                                ? rules.withDoubtfulKind(surplus)
                                : RebuildRules.withSurplus(surplus));
            }
        }
        return new RebuildPlan.Checks(
                check.totals(), List.copyOf(contradictions), rules.surplus() - unusualSurplus, unusualSurplus);
    }

    private List<RebuildPlan.Entry> decideAll(
            final RebuildRules rules, final Long2ObjectHashMap<List<Listed>> listed, final RebuildTally tally) {
        final List<RebuildPlan.Entry> entries = new ArrayList<>(listed.size());
        for (final long id :
                listed.keySet().stream().mapToLong(Long::longValue).sorted().toArray()) {
            final Extent known = table.extent(id);
            final List<Listed> segments = listed.remove(id);
            if (known != null || !table.wasDeleted(id)) {
                final RebuildPlan.Entry entry = rules.decide(id, known, segments);
                tally.add(entries.size(), entry, known, segments);
                entries.add(entry);
            }
        }
        return entries;
    }

    /** Returns the table's chunks that the server may have forgotten in a restore or a loss of its state, rather than removed. */
    private static Set<Integer> forgottenChunks(
            final Collection<Extent> stored, final List<ChunkRow> registered, final boolean hasReport) {
        final int lastKnown =
                hasReport && !registered.isEmpty() ? registered.getLast().chunk() : 0;
        final Set<Integer> forgotten = stored.stream()
                .flatMap(extent -> extent.segments().stream())
                .map(Segment::chunk)
                .filter(id -> id > lastKnown)
                .collect(Collectors.toCollection(TreeSet::new));
        registered.forEach(chunk -> forgotten.remove(chunk.chunk()));
        return forgotten;
    }

    private static Optional<EmRow> manager(final BlockingQueries server, final int sender) {
        return server.ems().stream().filter(row -> row.em() == sender).findAny();
    }

    /** Returns the direct successor of the recorded version, which the server refuses once any other keeper has run. */
    private @Nullable TableIdentity nextIdentity(final BlockingQueries server, final int sender, final long random) {
        final TableIdentity own = table.loadTableIdentity();
        if (own == null) {
            return null;
        }
        final ExtentTableRow recorded = new ManagerQueries(server)
                .extentTables().stream()
                        .filter(row -> row.em() == sender && row.tableId() != 0)
                        .findAny()
                        .orElseGet(() -> new ExtentTableRow(sender, own.id(), 0, 0, false));
        if (!own.equals(TableIdentity.UNASSIGNED) && (own.sender() != sender || own.id() != recorded.tableId())) {
            throw new StowageException(
                    "table " + TableVersions.format(own.version()) + " is not a backup of extent manager " + sender
                            + ", and its deletion records could destroy data; use one that is, or an empty table");
        }

        return new TableIdentity(
                sender,
                recorded.tableId() != 0 ? recorded.tableId() : (random >>> 1) | 1,
                TableVersions.of(
                        Math.max(TableVersions.changes(own.version()), TableVersions.changes(recorded.version()) + 1),
                        random));
    }

    /** Collects the segments by extent, and returns for each chunk that answered whether it has any. */
    private Map<Integer, Boolean> listAll(
            final SessionContext session, final List<ChunkRow> chunks, final Long2ObjectHashMap<List<Listed>> listed) {
        final NanoClock clock = session.nanoClock();
        final DiskAccess disks = disksOf.apply(session.senderId());
        final Iterator<ChunkRow> waiting = chunks.iterator();
        final List<Listing> running = new ArrayList<>();
        final Map<Integer, Boolean> hasSegments = new HashMap<>();
        final long startNs = clock.nanoTime();
        while (waiting.hasNext() || !running.isEmpty() || clock.nanoTime() - startNs < WATCH_NS) {
            while (waiting.hasNext() && running.size() < MAX_CONCURRENT) {
                final ChunkRow row = waiting.next();
                final Chunk chunk =
                        new Chunk(row.chunk(), row.ip(), row.port(), row.health(), row.adminState(), row.isolation());
                running.add(new Listing(
                        chunk.id(),
                        clock.nanoTime(),
                        CompletableFuture.completedFuture(chunk).thenCompose(disks::list)));
            }
            final List<Listing> ended = running.stream()
                    .filter(each -> each.segments.isDone() || clock.nanoTime() - each.startNs >= listTimeoutNs)
                    .toList();
            running.removeAll(ended);
            for (final Listing listing : ended) {
                if (listing.segments.state() == Future.State.SUCCESS) {
                    hasSegments.put(listing.chunk, listing.segments.join().hasNext());
                    listing.segments
                            .join()
                            .forEachRemaining(
                                    segment -> listed.computeIfAbsent(segment.extent(), id -> new ArrayList<>(3))
                                            .add(new Listed(listing.chunk, segment)));
                }
            }
            session.idleStrategy().idle(ended.size());
        }
        return hasSegments;
    }
}
