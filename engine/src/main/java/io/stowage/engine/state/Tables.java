package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import io.stowage.engine.table.TooManyRowsException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Owns all tables of the engine. The state hash covers {@link #hashed}; the tables of partly received reports, the audit trail, the limits and the idempotency keys are in
 * snapshots but are not hashed.
 *
 * <p>Handlers copy the tables that they use into their own final fields, which saves one load on the hot path.
 */
public final class Tables implements AutoCloseable {
    /**
     * The table rows for running copies, per chunk: half the default limit of concurrent copies, because each copy uses
     * at least two chunks.
     */
    private static final int REPOSITIONS_PER_CHUNK = 16;

    /**
     * The quota table rows per chunk: the assumed mean number of extent managers that move data down to the CAPACITY
     * tier through it.
     */
    private static final int QUOTAS_PER_CHUNK = 8;

    /** The assumed upper bound on the mean number of pools per extent manager. */
    private static final int POOLS_PER_EXTENT_MANAGER = 16;

    private static final int AUDIT_CHANGE_ROWS = 16_384;
    private static final int AUDIT_REFUSAL_ROWS = 2_048;

    public final TableMemory memory = new TableMemory();
    public final Troubles faults = new Troubles();
    public final ClusterTable cluster;
    public final ConfigTable config;
    public final PoolConfigTable poolConfig;
    public final MemberListTable members;
    public final RevocationTable revocations;
    public final DomainTable domains;
    public final NodeTable nodes;
    public final ReportedLocationTable reportedLocations;
    public final AssumedLocations assumedLocations;
    public final PoolTable pools;
    public final ChunkTable chunks;
    public final ChunkSpaceTable chunkSpace;
    public final ExtentManagerTable ems;
    public final RebuildObservations rebuilds;
    public final SpaceRowTable spaceRows;
    public final ReservationTable reservations;
    public final AppliedChangeTable appliedChanges;
    public final RepositionTable repositions;
    public final SlotWaiterTable slotWaiters;
    public final NodeCopyTable nodeCopies;
    public final QuotaTable quotas;
    public final ExtentWidthTable extentWidths;
    public final LayoutTable layouts;
    public final SteeringTable steering;
    public final PlanTable plan;
    public final NodeHealthTable nodeHealth;
    public final DiskTable disks;
    public final FileSystemTable fileSystems;
    public final SpreadTable spread;
    public final StopCheckTable stopChecks;
    public final StopNodeTable stopNodes;
    public final AcceptanceTable acceptances;
    public final UnexplainedTable unexplained;
    public final ShortfallTable shortfalls;
    public final ExampleExtents examples;
    public final SafetyVersion safety;
    public final ProbeRings rings;
    public final OpenReportTable openReports;
    public final StagedRowTable stagedRows;
    public final AuditClientTable auditClients;
    public final AuditTable auditChanges;
    public final AuditTable auditRefusals;
    public final LimitsTable loggedLimits;
    public final KeyTable keys;
    public final StoredReplyTable storedReplies;
    public final SpaceLimits limits;
    public final NodeCopyLimits copyLimits;
    public final ChunkLoads loads;
    public final List<RowTable> hashed;
    public final List<RowTable> all;

    private Limits assumed;
    private boolean ignoresLoggedLimits;

    public Tables(final Limits limit) {
        assumed = limit;
        cluster = new ClusterTable(memory);
        poolConfig = new PoolConfigTable(memory, limit.pools());
        config = new ConfigTable(memory, cluster, poolConfig);
        members = new MemberListTable(memory);
        revocations = new RevocationTable(memory);
        domains = new DomainTable(memory, limit.domains());
        nodes = new NodeTable(memory, limit.nodes());
        pools = new PoolTable(memory, limit.pools());
        chunks = new ChunkTable(memory, limit.chunks());
        reportedLocations = new ReportedLocationTable(memory, limit.nodes());
        assumedLocations = new AssumedLocations(cluster, domains, nodes, chunks);
        chunkSpace = new ChunkSpaceTable(memory, limit.chunks());
        ems = new ExtentManagerTable(memory, limit.extentManagers());
        rebuilds = new RebuildObservations(ems);
        spaceRows = new SpaceRowTable(memory, limit.spaceRows(), limit.chunks(), limit.extentManagers());
        reservations = new ReservationTable(memory, limit.reservationRows());
        appliedChanges = new AppliedChangeTable(memory, limit.extentManagers());
        repositions = new RepositionTable(memory, limit.chunks() * REPOSITIONS_PER_CHUNK, limit.extentManagers());
        slotWaiters = new SlotWaiterTable(memory, limit.chunks());
        nodeCopies = new NodeCopyTable(memory, limit.nodes());
        quotas = new QuotaTable(memory, limit.extentManagers() + limit.chunks() * QUOTAS_PER_CHUNK);
        extentWidths = new ExtentWidthTable(memory, widthRows(limit), limit.pools());
        layouts = new LayoutTable(memory, limit.pools());
        steering = new SteeringTable(memory);
        plan = new PlanTable(memory, limit.chunks());
        nodeHealth = new NodeHealthTable(memory, limit.nodes());
        disks = new DiskTable(memory, limit.chunks());
        fileSystems = new FileSystemTable(memory, limit.chunks());
        spread = new SpreadTable(memory, extentWidths.capacity());
        stopChecks = new StopCheckTable(memory);
        stopNodes = new StopNodeTable(memory, limit.nodes());
        acceptances = new AcceptanceTable(memory);
        unexplained = new UnexplainedTable(memory, limit.chunks());
        shortfalls = new ShortfallTable(memory, limit.chunks(), limit.extentManagers());
        examples = new ExampleExtents(limit.extentManagers());
        safety = new SafetyVersion(cluster, steering, stopChecks, ems);
        rings = new ProbeRings(cluster, nodes);
        openReports = new OpenReportTable(memory, limit.extentManagers());
        stagedRows = new StagedRowTable(memory, limit.stagedRows());
        auditClients = new AuditClientTable(memory);
        auditChanges = new AuditTable(memory, "auditChanges", AUDIT_CHANGE_ROWS);
        auditRefusals = new AuditTable(memory, "auditRefusals", AUDIT_REFUSAL_ROWS);
        loggedLimits = new LimitsTable(memory);
        keys = new KeyTable(memory);
        storedReplies = new StoredReplyTable(memory);
        limits = new SpaceLimits(memory, config, chunks, chunkSpace);
        copyLimits = new NodeCopyLimits(cluster, config, nodes, chunks, disks, nodeCopies);
        loads = new ChunkLoads(chunkSpace, plan);
        hashed = Stream.of(
                        List.of(cluster, config, members, domains, nodes, pools, chunks, chunkSpace),
                        chunkSpace.parts(),
                        List.of(
                                ems,
                                spaceRows,
                                reservations,
                                appliedChanges,
                                repositions,
                                slotWaiters,
                                nodeHealth,
                                quotas,
                                extentWidths,
                                steering,
                                plan,
                                disks,
                                spread,
                                stopChecks,
                                stopNodes,
                                revocations,
                                acceptances,
                                unexplained,
                                shortfalls,
                                nodeCopies,
                                poolConfig,
                                layouts,
                                fileSystems,
                                reportedLocations))
                .<RowTable>flatMap(List::stream)
                .toList();
        all = Stream.concat(
                        hashed.stream(),
                        Stream.of(
                                openReports,
                                stagedRows,
                                auditClients,
                                auditChanges,
                                auditRefusals,
                                loggedLimits,
                                keys,
                                storedReplies))
                .toList();
    }

    private static int widthRows(final Limits limit) {
        return limit.extentManagers() * Math.min(limit.pools(), POOLS_PER_EXTENT_MANAGER) * SpaceClass.TIERS;
    }

    public void assumeLimits(final Limits value, final boolean overridesLog) {
        assumed = value;
        ignoresLoggedLimits = overridesLog;
        enforceLimits();
    }

    public Limits effectiveLimits() {
        final LoggedLimits logged = loggedLimits.get();
        return logged == null || ignoresLoggedLimits ? assumed : logged.tables();
    }

    /** Applies the effective limits to every table that can fill up. The others have one row for each row of these. */
    public void enforceLimits() {
        final Limits limit = effectiveLimits();
        domains.limit(limit.domains());
        nodes.limit(limit.nodes());
        pools.limit(limit.pools());
        chunks.limit(limit.chunks());
        ems.limit(limit.extentManagers());
        spaceRows.limit(limit.spaceRows());
        stagedRows.limit(limit.stagedRows());
        reservations.limit(limit.reservationRows());
        repositions.limit(limit.chunks() * REPOSITIONS_PER_CHUNK);
        quotas.limit(limit.extentManagers() + limit.chunks() * QUOTAS_PER_CHUNK);
        extentWidths.limit(widthRows(limit));
        spread.limit(widthRows(limit));

        openReports.limit(limit.extentManagers());
        openReports.fill();
    }

    /**
     * Returns the state hash, using the table layouts of the current feature level, so that a member with an older
     * build gets the same value.
     */
    public long hash() {
        final int level = cluster.level();
        long hash = 0;
        for (int i = 0; i < hashed.size(); i++) {
            final RowTable table = hashed.get(i);
            if (table.existsAt(level)) {
                hash = table.hash(hash, level);
            }
        }
        return hash;
    }

    /** Returns the tables in a snapshot of the given feature level, in order. */
    public List<RowTable> savedAt(final int level) {
        return all.stream().filter(table -> table.existsAt(level)).toList();
    }

    /**
     * Replaces the contents of these tables with those of {@code other}, which has larger size limits. Partly received
     * reports are dropped, and their senders start again.
     *
     * @param other the source, which is first compacted in place.
     * @throws TooManyRowsException if the state does not fit; it lists all limits that are too low.
     */
    public void loadCompacted(final Tables other) {
        other.spaceRows.pack(other.ems);
        other.reservations.pack(other.ems);
        other.repositions.pack(other.ems);
        other.quotas.pack(other.ems);
        other.hashed.forEach(RowTable::trim);
        other.appliedChanges.trimTo(other.ems.highWater());
        other.slotWaiters.trimTo(other.chunks.highWater());
        other.plan.trimTo(other.chunks.highWater());
        other.disks.trimTo(other.chunks.highWater());
        other.fileSystems.trimTo(other.chunks.highWater());
        other.nodeHealth.trimTo(other.nodes.highWater());
        other.nodeCopies.trimTo(other.nodes.highWater());
        other.reportedLocations.trimTo(other.nodes.highWater());
        other.poolConfig.trimTo(other.pools.highWater());
        other.layouts.trimTo(other.pools.highWater());
        other.stopNodes.trimTo(other.nodes.highWater());
        final String tooLow = Stream.of(
                        tooLow("nodes", nodes, other.nodes),
                        tooLow("domains", domains, other.domains),
                        tooLow("pools", pools, other.pools),
                        tooLow("chunks", chunks, other.chunks),
                        tooLow("extent-managers", ems, other.ems),
                        tooLow("space-rows", spaceRows, other.spaceRows),
                        tooLow("reservation-rows", reservations, other.reservations))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        if (!tooLow.isEmpty()) {
            throw new TooManyRowsException(tooLow);
        }
        for (int i = 0; i < hashed.size(); i++) {
            hashed.get(i).copyFrom(other.hashed.get(i));
        }
        auditClients.copyFrom(other.auditClients);
        auditChanges.copyFrom(other.auditChanges);
        auditRefusals.copyFrom(other.auditRefusals);
        loggedLimits.copyFrom(other.loggedLimits);
        keys.copyFrom(other.keys);
        storedReplies.copyFrom(other.storedReplies);
        openReports.wipe();
        stagedRows.wipe();
        rebuildIndexes();
    }

    /**
     * Returns an error message that names the setting {@code limit} if {@code table} is too small for the rows of
     * {@code held}; otherwise empty. The highest used row decides, because most tables cannot move rows into gaps.
     */
    private static Optional<String> tooLow(final String limit, final RowTable table, final RowTable held) {
        final int needed = held.highWater();
        if (needed <= table.capacity()) {
            return Optional.empty();
        }
        final String last = held.count() == needed ? "" : ", the last one in place " + needed;
        return Optional.of("limits." + limit + " is " + table.capacity() + ", and the state holds " + held.count()
                + last + ": set it to " + needed + " or more");
    }

    /** Rebuilds all indexes and derived values after rows were loaded. */
    public void rebuildIndexes() {
        enforceLimits();
        domains.rebuildIndex();
        nodes.rebuildIndex();
        pools.rebuildIndex();
        revocations.onLoaded();
        chunks.rebuildIndex();
        assumedLocations.update();
        ems.rebuildIndex();
        spaceRows.rebuildIndex(ems, chunks);
        reservations.rebuildIndex(ems);
        repositions.rebuildIndex(ems, chunks);
        quotas.rebuildIndex(ems);
        extentWidths.rebuildIndex();
        disks.rebuildIndex();
        fileSystems.rebuildIndex();
        keys.rebuildIndex();
        shortfalls.rebuildIndex();
        rings.invalidate();
        stagedRows.rebuildIndex(openReports);
        limits.rebuild();
    }

    @Override
    public void close() {
        memory.close();
    }
}
