package io.stowage.engine.balance;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.ModeChangedEncoder;
import io.stowage.codecs.PoolsReplyEncoder;
import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Mode;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;

/**
 * What extent managers should migrate first, how hard they should sink, and whether they may elevate, by how full the tiers are.
 *
 * <p>A mode tightens as soon as its threshold is reached, for a full tier refuses writes. It relaxes three points below, and no sooner than {@code MODE_STAY_MS} after its
 * last change. Below feature level 4 the modes follow the whole cluster; from then on see {@link PoolModes}.
 */
public final class Modes {
    static final long HYSTERESIS_PPM = 30_000;
    static final long MEDIUM_PPM = 600_000;

    // From which fill on each step holds. Step 0 is that of a cluster without the tier.
    private static final long[] MIGRATE_PPM = {0, MEDIUM_PPM, 750_000, 900_000};
    private static final long[] DRAIN_PPM = {300_000, 600_000, 800_000};
    private static final long[] ELEVATE_PPM = {0, 700_000};

    static final int ELEVATE_ALLOWED = 1;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final SteeringTable steering;
    private final PoolTable pools;
    private final Replies replies;
    private final ModeChangedEncoder changed = new ModeChangedEncoder();

    public Modes(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        config = tables.config;
        steering = tables.steering;
        pools = tables.pools;
        this.replies = replies;
    }

    /** A tick, from level 3 of the rules on. */
    public void onTick(final CommandContext command, final PoolModes poolModes) {
        final long activeMs = command.timestampMs() - cluster.pausedMs();
        if (cluster.level() >= RulesLevel.V0_4 ? poolModes.follow(activeMs) : followCluster(activeMs)) {
            changed.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                    .position(command.position())
                    .migrate(migrate())
                    .drain(drain())
                    .elevate(elevate())
                    .modesVersion(version())
                    .capacityLoadPpm(loadPpm(SpaceClass.CAPACITY))
                    .performanceLoadPpm(loadPpm(SpaceClass.PERFORMANCE));
            command.sink()
                    .onEvent(
                            Role.EXTENT_MANAGER,
                            0,
                            replies.buffer(),
                            0,
                            MessageHeaderEncoder.ENCODED_LENGTH + changed.encodedLength());
        }
    }

    private boolean followCluster(final long activeMs) {
        boolean isChanged = follow(Field.MIGRATE, Field.MIGRATE_SINCE, MIGRATE_PPM, SpaceClass.CAPACITY, activeMs);
        isChanged |= follow(Field.DRAIN, Field.DRAIN_SINCE, DRAIN_PPM, SpaceClass.PERFORMANCE, activeMs);
        isChanged |= follow(Field.ELEVATE, Field.ELEVATE_SINCE, ELEVATE_PPM, SpaceClass.PERFORMANCE, activeMs);
        return isChanged;
    }

    private boolean follow(
            final Field mode, final Field since, final long[] fromPpm, final int tier, final long activeMs) {
        final long step = steering.get(mode);
        int next = 0;
        while (cluster.capacity(tier) > 0
                && next < fromPpm.length
                && loadPpm(tier) >= fromPpm[next] - (next < step ? HYSTERESIS_PPM : 0)) {
            next++;
        }
        if (next == step || (next < step && activeMs - steering.get(since) < config.value(Setting.MODE_STAY_MS))) {
            return false;
        }
        steering.set(mode, next);
        steering.set(since, activeMs);
        return true;
    }

    public MigrateStrategy migrate() {
        return MigrateStrategy.get((short) steering.get(Field.MIGRATE));
    }

    public DrainMode drain() {
        return DrainMode.get((short) steering.get(Field.DRAIN));
    }

    public BooleanType elevate() {
        return steering.get(Field.ELEVATE) == ELEVATE_ALLOWED ? BooleanType.TRUE : BooleanType.FALSE;
    }

    /** 0 as long as the pools have no modes of their own. */
    public long version() {
        return steering.get(Field.MODES_VERSION);
    }

    /** Writes the modes that are in force for a pool. */
    public void encode(final int pool, final PoolsReplyEncoder.RowsEncoder row) {
        if (version() == 0) {
            row.migrate(migrate()).drain(drain()).elevate(elevate());
        } else {
            row.migrate(MigrateStrategy.get((short) pools.step(pool, Mode.MIGRATE_CAPACITY)))
                    .drain(DrainMode.get((short) pools.step(pool, Mode.DRAIN)))
                    .elevate(pools.step(pool, Mode.ELEVATE) == ELEVATE_ALLOWED ? BooleanType.TRUE : BooleanType.FALSE);
        }
    }

    /** How full a tier of the whole cluster is, parts per million. */
    public long loadPpm(final int tier) {
        return ChunkLoads.ppm(cluster.allocated(tier), cluster.capacity(tier));
    }
}
