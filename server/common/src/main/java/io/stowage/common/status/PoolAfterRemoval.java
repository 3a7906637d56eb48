package io.stowage.common.status;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.common.text.Text;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import io.stowage.server.health.SurvivalSpace;
import io.stowage.server.health.WorstLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes how much new data a pool would accept after some chunks are removed. To apply the real rules, it runs an
 * in-process engine with the cluster's settings and the remaining chunks, either empty or with a given usage.
 */
public final class PoolAfterRemoval {
    private static final long SESSION_ID = 1;
    private static final long START_MS = 1_700_000_000_000L;

    private final Sender operator = new Sender(Role.OPERATOR, 0, 0, SESSION_ID);
    private final Sender em = new Sender(Role.EXTENT_MANAGER, 1, 1, SESSION_ID);
    private final Fleet fleet;
    private final List<ConfigRow> config;
    private final List<ChunkRow> remaining;

    /** Prepares the simulation. {@code config} holds the settings that apply to the pool. */
    public PoolAfterRemoval(
            final Fleet fleet, final List<ConfigRow> config, final int pool, final Set<Integer> removed) {
        this.fleet = fleet;
        this.config = config;
        remaining = fleet.chunks().stream()
                .filter(chunk -> chunk.pool() == pool
                        && !removed.contains(chunk.chunk())
                        && chunk.adminState() == AdminState.IN_USE
                        && chunk.health() != Health.LOST)
                .toList();
    }

    /** Returns the pool's remaining chunks that are in use and not lost. */
    List<ChunkRow> remaining() {
        return remaining;
    }

    /** Returns a warning for each tier that would stop accepting new data if the chunk were removed. */
    public static List<String> warnings(final BlockingOperator operator, final int chunk) {
        return warnings(operator, Set.of(chunk));
    }

    /** Returns a warning for each tier that would stop accepting new data if all these chunks were removed. */
    public static List<String> warnings(final BlockingOperator operator, final Set<Integer> chunks) {
        if (new ClusterQueries(operator).rules().level() < FeatureLevel.V0_3) {
            return List.of();
        }
        final Fleet fleet = Fleet.of(operator);
        final List<ChunkRow> removed =
                chunks.stream().map(chunk -> FleetSearch.chunk(fleet, chunk)).toList();
        final List<String> warnings = new ArrayList<>();
        for (final HeadroomRow headroom : new CapacityQueries(UnlicensedChannel.around(operator)).headroom()) {
            final WorstLoss loss = WorstLoss.of(
                    headroom, new CapacityQueries(operator).worstLosses(), fleet, MinSpread.isNode(operator.config()));
            final boolean isTouched = removed.stream()
                    .anyMatch(chunk -> chunk.pool() == headroom.pool() && capacity(chunk, headroom.tier()) > 0);
            if (isTouched && headroom.newBytes() > 0 && loss != null) {
                final String warning = new PoolAfterRemoval(
                                fleet, operator.poolSettings().of(headroom.pool()), headroom.pool(), chunks)
                        .warning(
                                headroom,
                                SurvivalSpace.of(operator),
                                loss.loss().widest(),
                                removed.size() == 1 ? "this chunk is" : "these chunks are");
                if (!warning.isEmpty()) {
                    warnings.add(warning);
                }
            }
        }
        return List.copyOf(warnings);
    }

    private String warning(
            final HeadroomRow headroom, final SurvivalSpace survival, final int widest, final String subject) {
        final long byHosts = fillable(headroom.tier(), Math.max(1, widest));
        final long fillableBytes = Math.min(
                byHosts,
                survival.usableBytes(headroom, new Fleet(remaining, fleet.nodes(), List.of()))
                        .orElse(byHosts));
        if (fillableBytes > headroom.allocatedBytes()) {
            return "";
        }
        return "the pool takes no new data on its " + headroom.tier() + " tier once " + subject + " gone: "
                + (fillableBytes == 0
                        ? "too few nodes are left for extents of " + Text.count(widest, "segment")
                        : "it holds " + Text.bytes(headroom.allocatedBytes()) + ", and " + Text.bytes(fillableBytes)
                                + " are usable then" + (fillableBytes < byHosts ? " under SURVIVE_LOSS_OF" : ""));
    }

    /**
     * Returns the raw bytes that new data could fill if the remaining chunks were empty; 0 if an extent of
     * {@code widest} segments cannot be placed on them.
     */
    private long fillable(final Tier tier, final int widest) {
        final HeadroomRow headroom = headroom(tier, widest, Map.of());
        return headroom == null ? 0 : headroom.newBytes();
    }

    /**
     * Simulates the remaining chunks holding {@code heldBytes} (by chunk ID), and returns the tier's free space for new
     * data and rebuilds. Returns null if an extent of {@code widest} segments cannot be placed.
     */
    public @Nullable HeadroomRow headroom(final Tier tier, final int widest, final Map<Integer, Long> heldBytes) {
        final int count = Math.max(Limits.small().chunks(), remaining.size());
        final Limits limits = new Limits(count, 3 * count, 1, count, 1, count, count, count);
        try (LocalEngine engine = new LocalEngine(new Engine(limits, FeatureLevel.NEWEST), START_MS).start(1, 1, 1)) {
            config.stream()
                    // The engine would not know the layouts in use, so the rule is applied separately.
                    .filter(row -> row.changed() && row.key() != ConfigKey.SURVIVE_LOSS_OF)
                    .forEach(row -> engine.configure(operator, row.key(), row.value()));
            final int[] ids = remaining.stream()
                    .mapToInt(chunk -> register(engine, chunk, tier))
                    .toArray();
            final int thick = SpaceClasses.of(tier, Provision.THICK, Priority.NORMAL);
            engine.connectEm(em);
            final ReserveForAllocationWriter request = engine.allocation(em, 1);
            request.item(thick).extents(1).segmentBytes(1).replicas((short) widest);
            if (engine.submit(request.encodedLength()) != ResultCode.OK
                    || (!heldBytes.isEmpty() && !report(engine, ids, thick, heldBytes))) {
                return null;
            }
            return new CapacityQueries(queries(engine))
                    .headroom().stream()
                            .filter(row -> row.tier() == tier)
                            .findFirst()
                            .orElse(null);
        }
    }

    private boolean report(
            final LocalEngine engine, final int[] ids, final int spaceClass, final Map<Integer, Long> heldBytes) {
        engine.reportBegin(em, 2);
        long checksum = 0;
        int rowCount = 0;
        for (int i = 0; i < ids.length; i++) {
            final long bytes = heldBytes.getOrDefault(remaining.get(i).chunk(), 0L);
            if (bytes > 0) {
                final SpaceRowsWriter rows = engine.reportRows(em, 2);
                checksum += rows.row(ids[i], spaceClass, 1, bytes, 0, 0);
                engine.submit(rows.encodedLength());
                rowCount++;
            }
        }
        return engine.reportEnd(em, 2, rowCount, checksum) == ResultCode.OK;
    }

    private BlockingQueries queries(final LocalEngine engine) {
        return BlockingQueries.over((frame, length) -> {
            engine.address(new CommandHeaderEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH), operator);
            engine.send(SESSION_ID, frame, length);
            return engine.reply();
        });
    }

    /** Adds a healthy, empty chunk, and returns its new ID. */
    private int register(final LocalEngine engine, final ChunkRow chunk, final Tier tier) {
        final NodeRow node = Objects.requireNonNull(fleet.node(chunk.node()), "asked for after its chunks");
        engine.registerNode(
                operator, IpAddresses.parse(node.dataIp()), node.name(), node.zone(), node.rack(), node.brick());
        if (engine.registerChunk(operator, IpAddresses.parse(chunk.ip()), chunk.port(), "", 0, -1) != ResultCode.OK) {
            return 0;
        }
        final int id = engine.registeredChunk();
        final KeepAliveWriter alive = engine.keepAlive(new Sender(Role.CHUNK, id, 1, SESSION_ID), -1);
        alive.tier(tier, capacity(chunk, tier));
        engine.submit(alive.encodedLength());
        return id;
    }

    static long capacity(final ChunkRow chunk, final Tier tier) {
        return tier == Tier.CAPACITY ? chunk.capacityBytes() : chunk.performanceBytes();
    }
}
