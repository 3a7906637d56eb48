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
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Mode;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;

/**
 * Derives from tier usage the modes that control how data moves within a tier (migrate), down to CAPACITY (sink) and up
 * to PERFORMANCE (elevate), and announces changes to extent managers.
 *
 * <p>A mode tightens as soon as its threshold is reached, because a full tier refuses writes. It relaxes three
 * percentage points lower, and no sooner than {@code MODE_STAY_MS} after its last change. Below feature level 4 the
 * modes depend on the usage of the whole cluster; for later levels, see {@link PoolModes}.
 */
public final class Modes {
    static final long HYSTERESIS_PPM = 30_000;
    static final long MEDIUM_PPM = 600_000;

    // The tier usage at which each mode takes the value 1, 2 and so on. It stays 0 in a cluster without the tier.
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

    /**
     * Recomputes the modes that control how data moves within and between tiers, and sends {@code ModeChanged} if any
     * changed. Called on each tick from feature level 3 on.
     */
    public void onTick(final CommandContext command, final PoolModes poolModes) {
        final long activeMs = command.timestampMs() - cluster.pausedMs();
        if (cluster.level() >= FeatureLevel.V0_4 ? poolModes.update(activeMs) : updateClusterModes(activeMs)) {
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

    private boolean updateClusterModes(final long activeMs) {
        boolean isChanged = updateMode(Field.MIGRATE, Field.MIGRATE_SINCE, MIGRATE_PPM, SpaceClass.CAPACITY, activeMs);
        isChanged |= updateMode(Field.DRAIN, Field.DRAIN_SINCE, DRAIN_PPM, SpaceClass.PERFORMANCE, activeMs);
        isChanged |= updateMode(Field.ELEVATE, Field.ELEVATE_SINCE, ELEVATE_PPM, SpaceClass.PERFORMANCE, activeMs);
        return isChanged;
    }

    private boolean updateMode(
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

    /**
     * Returns a cluster-wide counter that increases when any pool's data movement modes change. It is 0 until per-pool
     * modes are first set, at feature level 4 or later.
     */
    public long version() {
        return steering.get(Field.MODES_VERSION);
    }

    /**
     * Writes a pool's data movement modes to its reply row. Writes the cluster-wide ones until per-pool modes are first
     * set, at feature level 4 or later.
     */
    public void encode(final int pool, final PoolsReplyEncoder.RowsEncoder row) {
        if (version() == 0) {
            row.migrate(migrate()).drain(drain()).elevate(elevate());
        } else {
            row.migrate(MigrateStrategy.get((short) pools.step(pool, Mode.MIGRATE_CAPACITY)))
                    .drain(DrainMode.get((short) pools.step(pool, Mode.DRAIN)))
                    .elevate(pools.step(pool, Mode.ELEVATE) == ELEVATE_ALLOWED ? BooleanType.TRUE : BooleanType.FALSE);
        }
    }

    /** Returns the allocated share of a tier across the whole cluster. */
    public long loadPpm(final int tier) {
        return ChunkLoads.ppm(cluster.allocated(tier), cluster.capacity(tier));
    }
}
