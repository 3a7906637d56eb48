package io.stowage.engine.balance;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.ModeChangedEncoder;
import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;

/**
 * What extent managers should migrate first, how hard they should sink, and whether they may elevate, by how full the tiers are.
 *
 * <p>A mode tightens as soon as its threshold is reached, for a full tier refuses writes. It relaxes three points below, and no sooner than {@code MODE_STAY_MS} after its
 * last change.
 */
public final class Modes {
    private static final long HYSTERESIS_PPM = 30_000;

    // From which fill on each step holds. Step 0 is that of a cluster without the tier.
    private static final long[] MIGRATE_PPM = {0, 600_000, 750_000, 900_000};
    private static final long[] DRAIN_PPM = {300_000, 600_000, 800_000};
    private static final long[] ELEVATE_PPM = {0, 700_000};

    private static final int ELEVATE_ALLOWED = 1;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final SteeringTable steering;
    private final Replies replies;
    private final ModeChangedEncoder changed = new ModeChangedEncoder();

    public Modes(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        config = tables.config;
        steering = tables.steering;
        this.replies = replies;
    }

    /** A tick, from level 3 of the rules on. */
    public void onTick(final CommandContext command) {
        final long activeMs = command.timestampMs() - cluster.pausedMs();
        boolean isChanged = follow(Field.MIGRATE, Field.MIGRATE_SINCE, MIGRATE_PPM, SpaceClass.CAPACITY, activeMs);
        isChanged |= follow(Field.DRAIN, Field.DRAIN_SINCE, DRAIN_PPM, SpaceClass.PERFORMANCE, activeMs);
        isChanged |= follow(Field.ELEVATE, Field.ELEVATE_SINCE, ELEVATE_PPM, SpaceClass.PERFORMANCE, activeMs);
        if (isChanged) {
            changed.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                    .position(command.position())
                    .migrate(migrate())
                    .drain(drain())
                    .elevate(elevate())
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

    /** How full a tier of the whole cluster is, parts per million. */
    public long loadPpm(final int tier) {
        return ChunkLoads.ppm(cluster.allocated(tier), cluster.capacity(tier));
    }
}
