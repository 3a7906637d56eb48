package io.stowage.engine.balance;

import static io.stowage.engine.state.SpaceClass.CAPACITY;
import static io.stowage.engine.state.SpaceClass.PERFORMANCE;

import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.placement.LocalChunks;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Mode;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;

/**
 * Computes each pool's {@link Modes}, which control how data moves within and between tiers, from feature level 4 on.
 * The cluster-wide modes, which older clients read, are the most urgent ones of any pool.
 *
 * <p>Pinned data cannot sink (move down to CAPACITY), so the sink modes SLOW and NORMAL depend on the usage of the
 * unpinned space. FAST prevents refused writes, so it depends on the usage of the whole tier.
 */
public final class PoolModes {
    private static final int ELEVATE_STOPPED = Modes.ELEVATE_ALLOWED + 1;

    private final ConfigTable config;
    private final SteeringTable steering;
    private final PoolTable pools;
    private final ExtentWidthTable widths;
    private final PoolLoads loads;
    private long activeMs;
    private boolean isChanged;

    public PoolModes(final Tables tables, final CandidateIndex index) {
        config = tables.config;
        steering = tables.steering;
        pools = tables.pools;
        widths = tables.extentWidths;
        loads = new PoolLoads(tables, index);
    }

    /**
     * Recomputes each pool's modes, which control how data moves within and between tiers, and returns whether any
     * changed. {@code nowActiveMs} is log time minus server pauses.
     */
    boolean update(final long nowActiveMs) {
        activeMs = nowActiveMs;
        isChanged = false;
        loads.sum();
        long elevateBound = 0;
        for (int pool = 0; pool < pools.highWater(); pool++) {
            if (pools.isUsed(pool)) {
                enter(pool, Mode.MIGRATE_CAPACITY, migrate(pool, CAPACITY));
                enter(pool, Mode.MIGRATE_PERFORMANCE, migrate(pool, PERFORMANCE));
                enter(pool, Mode.DRAIN, drain(pool));
                enter(pool, Mode.ELEVATE, elevate(pool));
                pools.elevateCorrection(
                        pool, belowElevateLoad(loads.leftOutCapacity(pool), loads.leftOutAllocated(pool)));
                if (pools.step(pool, Mode.ELEVATE) != 0) {
                    elevateBound = Math.max(1, elevateBound) + fittingElevates(pool);
                }
            }
        }
        steering.set(Field.ELEVATE_BOUND, elevateBound);
        summarize(Field.MIGRATE, Mode.MIGRATE_CAPACITY);
        summarize(Field.DRAIN, Mode.DRAIN);
        summarize(Field.ELEVATE, Mode.ELEVATE);
        if (isChanged) {
            steering.set(Field.MODES_VERSION, steering.get(Field.MODES_VERSION) + 1);
        }
        return isChanged;
    }

    private int migrate(final int pool, final int tier) {
        final long step = pools.step(pool, Mode.migrate(tier));
        final long loadPpm = loads.loadPpm(pool, tier);
        if (loads.capacity(pool, tier) == 0) {
            return MigrateStrategy.NOT_ALLOWED.value();
        } else if (reaches(
                loadPpm, config.value(Setting.HIGH_WATER_PPM, pool), MigrateStrategy.VERY_HIGH.value(), step)) {
            return MigrateStrategy.VERY_HIGH.value();
        } else if (reaches(loadPpm, LocalChunks.keptPpm(config), MigrateStrategy.HIGH.value(), step)) {
            return MigrateStrategy.HIGH.value();
        }
        return reaches(loadPpm, Modes.MEDIUM_PPM, MigrateStrategy.MEDIUM.value(), step)
                ? MigrateStrategy.MEDIUM.value()
                : MigrateStrategy.LOW.value();
    }

    private int drain(final int pool) {
        final long step = pools.step(pool, Mode.DRAIN);
        final long unpinned = loads.allocated(pool, PERFORMANCE) - loads.pinned(pool);
        final long unpinnedPpm =
                ChunkLoads.ppm(unpinned, Math.max(1, loads.usable(pool, PERFORMANCE) - loads.pinned(pool)));
        if (unpinned == 0 || loads.capacity(pool, PERFORMANCE) == 0) {
            return DrainMode.OFF.value();
        } else if (reaches(
                loads.loadPpm(pool, PERFORMANCE), config.value(Setting.SINK_FAST_PPM), DrainMode.FAST.value(), step)) {
            return DrainMode.FAST.value();
        } else if (reaches(unpinnedPpm, config.value(Setting.SINK_NORMAL_PPM), DrainMode.NORMAL.value(), step)) {
            return DrainMode.NORMAL.value();
        }
        return reaches(unpinnedPpm, config.value(Setting.SINK_SLOW_PPM), DrainMode.SLOW.value(), step)
                ? DrainMode.SLOW.value()
                : DrainMode.OFF.value();
    }

    private int elevate(final int pool) {
        if (loads.capacity(pool, PERFORMANCE) == 0) {
            return 0;
        }
        return reaches(
                        loads.loadPpm(pool, PERFORMANCE),
                        config.value(Setting.ELEVATE_LOAD_PPM),
                        ELEVATE_STOPPED,
                        pools.step(pool, Mode.ELEVATE))
                ? ELEVATE_STOPPED
                : Modes.ELEVATE_ALLOWED;
    }

    private static boolean reaches(final long loadPpm, final long fromPpm, final int step, final long presentStep) {
        return loadPpm >= fromPpm - (step <= presentStep ? Modes.HYSTERESIS_PPM : 0);
    }

    private void enter(final int pool, final Mode mode, final int next) {
        final long step = pools.step(pool, mode);
        // FAST also sinks data that is in use, so it ends without delay rather than keep emptying the tier.
        final boolean mayRelax = (mode == Mode.DRAIN && step == DrainMode.FAST.value())
                || activeMs - pools.stepSinceMs(pool, mode) >= config.value(Setting.MODE_STAY_MS);
        if (next > step || (next < step && mayRelax)) {
            pools.step(pool, mode, next, activeMs);
            isChanged = true;
        }
    }

    /**
     * Returns how many more extents may move up to the pool's PERFORMANCE tier before its usage reaches
     * {@code ELEVATE_LOAD_PPM}, or 0 while such moves are stopped. Each is assumed to have the most segments in use
     * there.
     */
    private long fittingElevates(final int pool) {
        final long freeBytes = belowElevateLoad(loads.usable(pool, PERFORMANCE), loads.allocated(pool, PERFORMANCE));
        final long extentBytes = config.value(Setting.EXTENT_BYTES) * Math.max(1, widths.widest(pool, PERFORMANCE));
        return pools.step(pool, Mode.ELEVATE) == Modes.ELEVATE_ALLOWED ? Math.max(0, freeBytes) / extentBytes : 0;
    }

    private long belowElevateLoad(final long capacity, final long allocated) {
        return ConfigTable.share(capacity, config.value(Setting.ELEVATE_LOAD_PPM)) - allocated;
    }

    private void summarize(final Field field, final Mode mode) {
        long highest = 0;
        for (int pool = 0; pool < pools.highWater(); pool++) {
            highest = Math.max(highest, pools.isUsed(pool) ? pools.step(pool, mode) : 0);
        }
        isChanged |= highest != steering.get(field);
        steering.set(field, highest);
    }
}
