package io.stowage.engine.state;

import io.stowage.codecs.ConfigKey;
import java.util.Arrays;
import java.util.List;

/** The cluster settings, which are changed through the log, with their keys, defaults and ranges. */
public enum Setting {
    /** Size of an extent, bytes. */
    EXTENT_BYTES(ConfigKey.EXTENT_BYTES, 256L << 20, 1L << 20, 1L << 40),
    /** The unit in which a thin segment consumes space, in bytes. */
    THIN_BLOCK_BYTES(ConfigKey.THIN_BLOCK_BYTES, 256L << 10, 4L << 10, 1L << 30),
    /** Share of a chunk that new data leaves free, parts per million. */
    HEADROOM_NEW_PPM(ConfigKey.HEADROOM_NEW_PPM, 50_000, 0, 1_000_000),
    /** Share of a chunk that even rebuilds and temporary replicas leave free, parts per million. */
    HEADROOM_PROTECT_PPM(ConfigKey.HEADROOM_PROTECT_PPM, 10_000, 0, 1_000_000),
    /** Share of a chunk that thin allocations may fill, parts per million. */
    THIN_WATERMARK_PPM(ConfigKey.THIN_WATERMARK_PPM, 900_000, 0, 1_000_000),
    /** Share of the capacity that nominal thin and thick bytes may reach, parts per million. */
    OVERSUBSCRIPTION_PPM(ConfigKey.OVERSUBSCRIPTION_PPM, 3_000_000, 1_000_000, 1_000_000_000),
    /** Share of the performance tier that PRIORITIZED data may take, parts per million. */
    PRIORITIZED_SHARE_PPM(ConfigKey.PRIORITIZED_SHARE_PPM, 500_000, 0, 1_000_000),
    /** The domain that two segments of an extent never share: 0 for CHUNK, 1 for NODE. */
    MIN_SPREAD(ConfigKey.MIN_SPREAD, 1, 0, 1),
    /** Time without a keepalive after which a chunk is DISCONNECTED. */
    CHUNK_SESSION_TIMEOUT_MS(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 15_000, 100, 3_600_000),
    /** Time without a keepalive after which a chunk is LOST. */
    RECOVER_DELAY_MS(ConfigKey.RECOVER_DELAY_MS, 300_000, 100, 7L * 86_400_000),
    /** Share of unresponsive chunks above which a network or power outage is assumed. */
    MASS_FAILURE_SHARE_PPM(ConfigKey.MASS_FAILURE_SHARE_PPM, 200_000, 0, 1_000_000),
    /**
     * Number of unresponsive chunks on one node above which a power outage is assumed. No effect from feature level 3
     * on.
     */
    MASS_FAILURE_NODE_CHUNKS(ConfigKey.MASS_FAILURE_NODE_CHUNKS, 3, 1, 1_000_000),
    /** Maximum concurrent segment copies (rebuilds and moves) per chunk, as source or destination. */
    REPOSITION_LIMIT_PER_CHUNK(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 32, 0, 65_535),
    /** Maximum concurrent moves of extents up to the PERFORMANCE tier, in the whole cluster. */
    ELEVATE_LIMIT(ConfigKey.ELEVATE_LIMIT, 16, 0, 65_535),
    /** A longer gap between ticks counts as a pause of Stowage itself. */
    TICK_GAP_MS(ConfigKey.TICK_GAP_MS, 5_000, 100, 3_600_000),
    /** The topology counts as stable when unchanged for this long, milliseconds. */
    TOPOLOGY_STABLE_MS(ConfigKey.TOPOLOGY_STABLE_MS, 300_000, 0, 86_400_000),
    /** Usage above which a chunk is only a last resort, even if avoiding it reduces the spread. */
    HIGH_WATER_PPM(ConfigKey.HIGH_WATER_PPM, 900_000, 0, 1_000_000),
    /** The highest usage at which a preferred or local chunk is chosen. */
    LOCALITY_LOAD_PPM(ConfigKey.LOCALITY_LOAD_PPM, 700_000, 0, 1_000_000),
    /** Usage of a pool's tier up to which thin placement compares only allocated space, and not nominal size. */
    THIN_AMPLE_PPM(ConfigKey.THIN_AMPLE_PPM, 600_000, 0, 1_000_000),
    /** The domain for whose rebuild new data leaves free space: 0 none, 1 chunk, 2 node, 3 brick, 4 rack. */
    REBUILD_HEADROOM(ConfigKey.REBUILD_HEADROOM, 1, 0, 4),
    /** The number of random candidates compared for each segment. */
    PLACEMENT_CHOICES(ConfigKey.PLACEMENT_CHOICES, 2, 1, 8),
    /**
     * The longest that a suspected network or power outage postpones the countdown to declaring unresponsive chunks
     * LOST.
     */
    MASS_FAILURE_HOLD_MS(ConfigKey.MASS_FAILURE_HOLD_MS, 1_800_000, 0, 30L * 86_400_000, FeatureLevel.V0_2),
    /** Maximum concurrent moves down to the CAPACITY tier, per chunk that serves the extents' I/O. */
    SINK_LIMIT_PER_CHUNK(ConfigKey.SINK_LIMIT_PER_CHUNK, 8, 0, 65_535, FeatureLevel.V0_2),
    /** Maximum share of the nodes that may be isolated for a degraded network. */
    SUBHEALTH_SHARE_PPM(ConfigKey.SUBHEALTH_SHARE_PPM, 20_000, 0, 1_000_000, FeatureLevel.V0_2),
    /**
     * The cap on the space kept free for rebuilds, as a share of the pool. 0 means 10 % if it is kept for a lost chunk,
     * and no cap for larger domains.
     */
    REBUILD_HEADROOM_MAX_PPM(ConfigKey.REBUILD_HEADROOM_MAX_PPM, 0, 0, 1_000_000, FeatureLevel.V0_3),
    /**
     * Time without contact after which an extent manager must stop its rebuilds and moves, including those between
     * tiers.
     */
    EM_SESSION_TIMEOUT_MS(ConfigKey.EM_SESSION_TIMEOUT_MS, 30_000, 100, 3_600_000, FeatureLevel.V0_3),
    /** The longest that a copy keeps running after its extent manager's session has timed out. */
    COPY_DEADLINE_MS(ConfigKey.COPY_DEADLINE_MS, 120_000, 0, 7L * 86_400_000, FeatureLevel.V0_3),
    /** A move starts only on chunks with fewer running segment copies than this. */
    MOVE_SLOTS_PER_CHUNK(ConfigKey.MOVE_SLOTS_PER_CHUNK, 8, 0, 65_535, FeatureLevel.V0_3),
    /** Time between two balance plans. */
    BALANCE_PERIOD_MS(ConfigKey.BALANCE_PERIOD_MS, 60_000, 100, 3_600_000, FeatureLevel.V0_3),
    /** Balance starts when a chunk deviates from its target by this share of its capacity. */
    BALANCE_START_PPM(ConfigKey.BALANCE_START_PPM, 50_000, 0, 1_000_000, FeatureLevel.V0_3),
    /** Balance ends when every chunk is within this share of its target. */
    BALANCE_END_PPM(ConfigKey.BALANCE_END_PPM, 10_000, 0, 1_000_000, FeatureLevel.V0_3),
    /** Minimum time after a data movement mode has changed before it may become less urgent. */
    MODE_STAY_MS(ConfigKey.MODE_STAY_MS, 60_000, 0, 86_400_000, FeatureLevel.V0_3),
    /** Share of the chunks that may have a lowered health score, or be emptied as failing, at the same time. */
    DISK_HEALTH_SHARE_PPM(ConfigKey.DISK_HEALTH_SHARE_PPM, 200_000, 0, 1_000_000, FeatureLevel.V0_3),
    /** 1: balance moves nothing in a pool while rebuilds can make progress there. */
    BALANCE_WAITS_FOR_RECOVERY(ConfigKey.BALANCE_WAITS_FOR_RECOVERY, 1, 0, 1, FeatureLevel.V0_4),
    /**
     * Usage of a pool's PERFORMANCE tier, excluding pinned data, at which data starts moving down to CAPACITY in mode
     * SLOW.
     */
    SINK_SLOW_PPM(ConfigKey.SINK_SLOW_PPM, 300_000, 0, 1_000_000, FeatureLevel.V0_4),
    /**
     * Usage of a pool's PERFORMANCE tier, excluding pinned data, at which data starts moving down to CAPACITY in mode
     * NORMAL.
     */
    SINK_NORMAL_PPM(ConfigKey.SINK_NORMAL_PPM, 600_000, 0, 1_000_000, FeatureLevel.V0_4),
    /**
     * Usage of a pool's PERFORMANCE tier, including pinned data, at which data starts moving down to CAPACITY in mode
     * FAST.
     */
    SINK_FAST_PPM(ConfigKey.SINK_FAST_PPM, 800_000, 0, 1_000_000, FeatureLevel.V0_4),
    /** Usage of a pool's PERFORMANCE tier up to which extents are moved up into it. */
    ELEVATE_LOAD_PPM(ConfigKey.ELEVATE_LOAD_PPM, 700_000, 0, 1_000_000, FeatureLevel.V0_4),
    /** The longest that reservations wait for space reports after a restore, milliseconds; see {@link RestoreWait}. */
    RESTORE_WAIT_MS(ConfigKey.RESTORE_WAIT_MS, 60_000, 0, 86_400_000, FeatureLevel.V0_5),
    /** The segments that a restarted extent manager's first report may lack before its table counts as incomplete. */
    RESTART_LOSS_TOLERANCE(ConfigKey.RESTART_LOSS_TOLERANCE, 16, 0, 1_000_000, FeatureLevel.V0_7),
    /** The cap on the rebuild and move traffic of each node, in each direction. 0 means no cap. */
    COPY_BYTES_PER_SECOND_PER_NODE(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, 0, 0, 1L << 40, FeatureLevel.V0_8),
    /** The failure domain whose loss new data must survive, as a {@code SurvivalRule}. */
    SURVIVE_LOSS_OF(ConfigKey.SURVIVE_LOSS_OF, 0, 0, 4, FeatureLevel.V0_8);

    /** The settings that a pool can override. Their order is that of a row of {@link PoolConfigTable}. */
    public static final List<Setting> PER_POOL = List.of(
            THIN_WATERMARK_PPM,
            OVERSUBSCRIPTION_PPM,
            REPOSITION_LIMIT_PER_CHUNK,
            HIGH_WATER_PPM,
            REBUILD_HEADROOM,
            REBUILD_HEADROOM_MAX_PPM,
            MOVE_SLOTS_PER_CHUNK,
            SURVIVE_LOSS_OF);

    private static final Setting[] BY_CODE = byCode();
    private static final int[] PER_POOL_INDEXES =
            Arrays.stream(values()).mapToInt(PER_POOL::indexOf).toArray();

    private final ConfigKey key;
    private final long defaultValue;
    private final long minimum;
    private final long maximum;
    private final int since;

    Setting(final ConfigKey key, final long defaultValue, final long minimum, final long maximum) {
        this(key, defaultValue, minimum, maximum, FeatureLevel.V0_1);
    }

    Setting(final ConfigKey key, final long defaultValue, final long minimum, final long maximum, final int since) {
        this.key = key;
        this.defaultValue = defaultValue;
        this.minimum = minimum;
        this.maximum = maximum;
        this.since = since;
    }

    /** Returns the setting with this {@code ConfigKey} code, or null if there is none. */
    public static @org.jspecify.annotations.Nullable Setting ofCode(final int code) {
        return code > 0 && code <= BY_CODE.length ? BY_CODE[code - 1] : null;
    }

    /** Returns whether the setting exists at a feature level. */
    public boolean isKnownAt(final int level) {
        return since <= level;
    }

    /** Returns whether a pool can override the setting. */
    public boolean isPerPool() {
        return perPoolIndex() >= 0;
    }

    /** Returns the setting's index in {@link #PER_POOL}, or -1. */
    int perPoolIndex() {
        return PER_POOL_INDEXES[ordinal()];
    }

    /** Returns the setting's key in the message schema. */
    public ConfigKey key() {
        return key;
    }

    public long defaultValue() {
        return defaultValue;
    }

    public long minimum() {
        return minimum;
    }

    public long maximum() {
        return maximum;
    }

    private static Setting[] byCode() {
        final Setting[] all = values();
        final Setting[] byCode = new Setting[all.length];
        for (final Setting setting : all) {
            byCode[setting.key.value() - 1] = setting;
        }
        return byCode;
    }
}
