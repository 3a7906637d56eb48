package io.stowage.planner;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.Licence;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.client.blocking.PoolSettings;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LayoutRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.client.blocking.internal.RulesStatus;
import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.common.text.Text;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Setting;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.LicenceLimit;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Copies the state of a Stowage cluster into a sandbox. It only queries a server, so the server can keep running. */
public final class StateCopy {
    private static final int LAST_PORT = 65_535;

    private final Fleet original;
    private final PoolSettings settings;

    private final List<SurvivalSpaceRow> layouts;
    private final Map<Integer, List<SpaceRow>> spaceByChunk;
    private final Map<List<Object>, Long> widthsByPoolAndTier = new HashMap<>();
    private final Set<Integer> excludedFromBalance = new HashSet<>();
    private final RulesStatus featureLevels;
    private final Set<Integer> omittedChunks;
    private final Map<List<Object>, Long> byteOverrides;

    private StateCopy(
            final BlockingQueries server,
            final Set<Integer> omittedChunks,
            final Map<List<Object>, Long> byteOverrides) {
        this.omittedChunks = omittedChunks;
        this.byteOverrides = byteOverrides;
        original = Fleet.of(server);
        settings = server.poolSettings();

        layouts = new CapacityQueries(server).survivalSpace();
        spaceByChunk = server.space().stream().collect(Collectors.groupingBy(SpaceRow::chunk));
        featureLevels = new ClusterQueries(server).rules();
        if (featureLevels.level() >= FeatureLevel.V0_3) {
            new CapacityQueries(server)
                    .extentWidths()
                    .forEach(row -> widthsByPoolAndTier.put(List.of(row.pool(), row.tier()), row.widths()));
            new MoveQueries(server)
                    .balance().pools().stream()
                            .filter(pool -> pool.leftOutChunks() > 0)
                            .flatMap(pool -> new MoveQueries(server).targets(pool.pool(), pool.tier()).stream())
                            .filter(row -> row.role() == BalanceRole.LEFT_OUT && row.capacityBytes() > 0)
                            .forEach(row -> excludedFromBalance.add(row.chunk()));
        } else {
            new CapacityQueries(server)
                    .worstLosses().stream()
                            .filter(row -> row.widest() > 0)
                            .forEach(row ->
                                    widthsByPoolAndTier.put(List.of(row.pool(), row.tier()), 1L << row.widest()));
        }
    }

    /**
     * Wraps a started engine in a sandbox without copying it, and raises it to the newest feature level. Closing the
     * sandbox closes the engine.
     */
    public static Sandbox ofEngine(final Engine engine) {
        final Sandbox sandbox = new Sandbox(new LocalEngine(engine, engine.timestampMs()));
        noteLevel(engine.level(), sandbox.notes());
        noteLicence(sandbox.queries(), sandbox.notes());
        sandbox.reported(DataSafety.of(sandbox.queries()));
        for (int level = engine.level() + 1; level <= FeatureLevel.NEWEST; level++) {
            sandbox.local().raiseLevel(level);
        }
        return sandbox;
    }

    /**
     * Rebuilds a server's state from its queries, at the newest feature level: settings, pools, nodes, and chunks with
     * their IDs, states and allocated bytes. The queries do not show who owns the bytes, so all become thick data of
     * made-up extent managers. The caller must close the result.
     */
    public static Sandbox ofServer(final BlockingQueries server) {
        final StateCopy copy = new StateCopy(server, Set.of(), Map.of());
        final List<HeadroomRow> headrooms = new CapacityQueries(UnlicensedChannel.around(server)).headroom();
        final Sandbox sandbox = copy.build(0);
        sandbox.reported(DataSafety.of(server));
        copy.note(sandbox.notes());
        noteLicence(server, sandbox.notes());
        copy.noteFreeSpaceMismatch(headrooms, sandbox);
        return sandbox;
    }

    /**
     * Copies a sandbox through its queries, omitting the licence so that its limits do not apply. The caller must close
     * the result.
     *
     * @param spare how many nodes, and how many chunks, can be added to the copy.
     * @param omittedChunks the IDs of the chunks to omit.
     * @param bytes replacement values for the chunks' allocated bytes, keyed by chunk ID and tier.
     */
    static Sandbox of(
            final Sandbox original,
            final int spare,
            final Set<Integer> omittedChunks,
            final Map<List<Object>, Long> bytes) {
        final Sandbox sandbox = new StateCopy(original.queries(), omittedChunks, bytes).build(spare);
        sandbox.copyListing(original);
        return sandbox;
    }

    private Sandbox build(final int spare) {
        final Sandbox sandbox = Sandbox.empty(
                original.nodes().size() + spare,
                original.chunks().size() + spare,
                original.pools().size());
        try {
            fill(new FleetBuilder(sandbox));
            return sandbox;
        } catch (final RuntimeException e) {
            sandbox.close();
            throw e;
        }
    }

    private void fill(final FleetBuilder fleet) {
        copySettings(fleet);
        original.pools().stream().sorted(Comparator.comparingInt(PoolRow::pool)).forEach(pool -> copyPool(fleet, pool));

        for (final NodeRow node : original.nodes()) {
            fleet.node(IpAddresses.parse(node.dataIp()), node.name(), node.zone(), node.rack(), node.brick());
        }
        final Set<String> addresses = new HashSet<>();
        original.chunks().forEach(row -> addresses.add(row.ip() + ' ' + row.port()));
        final Set<Integer> inMaintenance = new TreeSet<>();
        for (final ChunkRow row : original.chunks()) {
            if (omittedChunks.contains(row.chunk())) {
                continue;
            }
            final FleetBuilder.Chunk chunk = fleet.chunk(
                    row.chunk(), IpAddresses.parse(row.ip()), port(row, addresses), original.poolName(row.pool()));
            copySpace(fleet, row, chunk);
            copyState(fleet, row, chunk);
            final NodeRow node = original.node(row.node());
            if (node != null && node.maintenance()) {
                inMaintenance.add(chunk.node());
            }
        }
        inMaintenance.forEach(node -> fleet.maintenance(node, true));
        fleet.report();
        for (final SurvivalSpaceRow row : layouts) {
            row.layouts().stream()
                    .filter(LayoutRow::known)
                    .forEach(layout -> fleet.layout(fleet.pool(original.poolName(row.pool())), row.tier(), layout));
        }
    }

    private void copyPool(final FleetBuilder fleet, final PoolRow pool) {
        final int id = fleet.pool(pool.name());
        settings.overrides().stream()
                .filter(row ->
                        row.pool() == pool.pool() && Setting.ofCode(row.key().value()) != null)
                .forEach(row -> fleet.override(id, row.key(), row.value()));
    }

    private void copySettings(final FleetBuilder fleet) {
        for (final ConfigRow row : settings.cluster()) {
            if (row.changed() && Setting.ofCode(row.key().value()) != null) {
                fleet.setting(row.key(), row.value());
            }
        }
    }

    /**
     * Returns the chunk's port, or an unused one if it has none because another chunk took over its address.
     * Registration requires a port.
     */
    private static int port(final ChunkRow row, final Set<String> addresses) {
        int port = row.port() == 0 ? LAST_PORT : row.port();
        while (row.port() == 0 && !addresses.add(row.ip() + ' ' + port)) {
            port--;
        }
        return port;
    }

    private void copySpace(final FleetBuilder fleet, final ChunkRow row, final FleetBuilder.Chunk chunk) {
        final Map<Tier, Long> capacities = new EnumMap<>(Tier.class);
        for (final SpaceRow space : spaceByChunk.getOrDefault(row.chunk(), List.of())) {
            capacities.put(space.tier(), space.capacity());
            final long bytes = byteOverrides.getOrDefault(
                    List.<Object>of(row.chunk(), space.tier()), space.allocated() - space.prefetched());
            final long prioritized = Math.min(
                    bytes,
                    space.thickPrioritized()
                            + space.thickPendingPrioritized()
                            + space.thickRxPrioritized()
                            + space.thinUsedPrioritized()
                            + space.thinNewFreshPrioritized()
                            + space.thinNewAgingPrioritized()
                            + space.thinPendingPrioritized()
                            + space.thinRxPrioritized());
            final long widths = widthsByPoolAndTier.getOrDefault(List.<Object>of(row.pool(), space.tier()), 0L);
            final long normal = bytes - prioritized;
            fleet.addUsage(chunk, space.tier(), Priority.NORMAL, segments(space, normal), normal, widths);
            fleet.addUsage(
                    chunk, space.tier(), Priority.PRIORITIZED, segments(space, prioritized), prioritized, widths);
        }
        if (row.health() != Health.INITIALIZING) {
            fleet.keepAlive(chunk, capacities, row.health() == Health.WARNING);
        }
    }

    /**
     * Estimates how many of a chunk's segments hold {@code bytes} of its allocated space, in proportion. The result is
     * at least 1, because space that is only reserved has no segments yet.
     */
    private static long segments(final SpaceRow space, final long bytes) {
        return Math.max(1, Math.round((double) space.segments() * bytes / Math.max(1, space.allocated())));
    }

    private void copyState(final FleetBuilder fleet, final ChunkRow row, final FleetBuilder.Chunk chunk) {
        if (excludedFromBalance.contains(row.chunk())) {
            fleet.excludeFromBalance(chunk);
        }
        if (row.adminState() == AdminState.REMOVING) {
            fleet.drain(chunk);
        }
        if (row.isolation() == Isolation.SUBHEALTH) {
            fleet.isolate(chunk);
        }
        if (row.health() == Health.LOST) {
            fleet.lose(chunk);
        } else if (row.health() == Health.DISCONNECTED) {
            fleet.disconnect(chunk);
        }
    }

    private void note(final List<String> notes) {
        if (spaceByChunk.values().stream()
                .flatMap(List::stream)
                .anyMatch(space -> space.allocated() != space.thick())) {
            notes.add(
                    "Thin and reserved space counts as thick, with the bytes that it takes now; plan on the data directory for the exact state.");
        }
        noteLevel(featureLevels.level(), notes);
    }

    /**
     * Adds a note for each pool whose space for new data differs between server and copy by more than 1 % of its
     * capacity. Below feature level 3 a server reports only its widest extents, and it may account for thin data
     * differently.
     */
    private void noteFreeSpaceMismatch(final List<HeadroomRow> headrooms, final Sandbox sandbox) {
        for (final HeadroomRow copied : new CapacityQueries(sandbox.queries()).headroom()) {
            headrooms.stream()
                    .filter(headroom -> headroom.name().equals(copied.name()) && headroom.tier() == copied.tier())
                    .filter(headroom ->
                            Math.abs(headroom.newBytes() - copied.newBytes()) > headroom.capacityBytes() / 100)
                    .forEach(headroom -> sandbox.notes()
                            .add("In pool " + headroom.name() + ", " + headroom.tier()
                                    + ", the server lets new data take "
                                    + Text.bytes(headroom.newBytes()) + ", and the copy "
                                    + Text.bytes(copied.newBytes())
                                    + '.'));
        }
    }

    /** Adds notes about the licence's expiry and limits. A plan ignores them, because it is about hardware. */
    private static void noteLicence(final BlockingQueries state, final List<String> notes) {
        final Licence licence = state.licence();
        if (licence.isExpiredAt(state.status().timeMs())) {
            notes.add("The licence has expired, so no new data fits now. The plan assumes that it is renewed.");
        }
        LicenceLimit.of(licence).stream()
                .filter(limit -> limit.limit() != 0)
                .forEach(limit -> notes.add("The plan ignores the licence, of which " + limit.text() + " are in use."));
    }

    private static void noteLevel(final int level, final List<String> notes) {
        if (level < FeatureLevel.NEWEST) {
            notes.add("The cluster is at feature level " + level + ", but the plan uses level " + FeatureLevel.NEWEST
                    + '.');
        }
    }
}
