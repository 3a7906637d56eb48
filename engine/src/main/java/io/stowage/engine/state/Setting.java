package io.stowage.engine.state;

import io.stowage.codecs.ConfigKey;

/** What the cluster must agree on: key, default and range of every setting that is state in the log. */
public enum Setting {
    /** Size of an extent, bytes. */
    EXTENT_BYTES(ConfigKey.EXTENT_BYTES, 256L << 20, 1L << 20, 1L << 40),
    /** Grain in which a thin segment consumes space, bytes. */
    THIN_BLOCK_BYTES(ConfigKey.THIN_BLOCK_BYTES, 256L << 10, 4L << 10, 1L << 30),
    /** Share of a chunk that new data leaves free, parts per million. */
    HEADROOM_NEW_PPM(ConfigKey.HEADROOM_NEW_PPM, 50_000, 0, 1_000_000),
    /** Share of a chunk that even recover and temporary replicas leave free, parts per million. */
    HEADROOM_PROTECT_PPM(ConfigKey.HEADROOM_PROTECT_PPM, 10_000, 0, 1_000_000),
    /** Share of a chunk that thin allocations may fill, parts per million. */
    THIN_WATERMARK_PPM(ConfigKey.THIN_WATERMARK_PPM, 900_000, 0, 1_000_000),
    /** Share of the capacity that nominal thin and thick bytes may reach, parts per million. */
    OVERSUBSCRIPTION_PPM(ConfigKey.OVERSUBSCRIPTION_PPM, 3_000_000, 1_000_000, 1_000_000_000),
    /** Share of the performance tier that PRIORITIZED data may take, parts per million. */
    PRIORITIZED_SHARE_PPM(ConfigKey.PRIORITIZED_SHARE_PPM, 500_000, 0, 1_000_000),
    /** Hard separation of the segments of an extent: 0 CHUNK, 1 NODE. */
    MIN_SPREAD(ConfigKey.MIN_SPREAD, 1, 0, 1),
    /** Silence after which a chunk is DISCONNECTED, milliseconds. */
    CHUNK_SESSION_TIMEOUT_MS(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 15_000, 100, 3_600_000),
    /** Silence after which a chunk is LOST, milliseconds. */
    RECOVER_DELAY_MS(ConfigKey.RECOVER_DELAY_MS, 300_000, 100, 7L * 86_400_000),
    /** Share of the chunks beyond which silence counts as a network event, parts per million. */
    MASS_FAILURE_SHARE_PPM(ConfigKey.MASS_FAILURE_SHARE_PPM, 200_000, 0, 1_000_000),
    /** Chunks of one node at once beyond which silence counts as a power event; without effect from level 3 on. */
    MASS_FAILURE_NODE_CHUNKS(ConfigKey.MASS_FAILURE_NODE_CHUNKS, 3, 1, 1_000_000),
    /** Running repositions per chunk, as source or destination. */
    REPOSITION_LIMIT_PER_CHUNK(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 32, 0, 65_535),
    /** Running elevates in the cluster. */
    ELEVATE_LIMIT(ConfigKey.ELEVATE_LIMIT, 16, 0, 65_535),
    /** A gap between ticks beyond this is a pause of Stowage itself, milliseconds. */
    TICK_GAP_MS(ConfigKey.TICK_GAP_MS, 5_000, 100, 3_600_000),
    /** The topology counts as stable when unchanged for this long, milliseconds. */
    TOPOLOGY_STABLE_MS(ConfigKey.TOPOLOGY_STABLE_MS, 300_000, 0, 86_400_000),
    /** Share of a chunk up to which it is filled while others are emptier, even at the cost of spread, parts per million. */
    HIGH_WATER_PPM(ConfigKey.HIGH_WATER_PPM, 900_000, 0, 1_000_000),
    /** Share of a chunk up to which it is taken because it is preferred, parts per million. */
    LOCALITY_LOAD_PPM(ConfigKey.LOCALITY_LOAD_PPM, 700_000, 0, 1_000_000),
    /** Share of a tier up to which thin segments are placed by what is allocated alone, parts per million. */
    THIN_AMPLE_PPM(ConfigKey.THIN_AMPLE_PPM, 600_000, 0, 1_000_000),
    /** Domain whose loss new data leaves room to rebuild: 0 none, 1 chunk, 2 node, 3 brick, 4 rack. */
    REBUILD_HEADROOM(ConfigKey.REBUILD_HEADROOM, 1, 0, 4),
    /** Candidates that are drawn for a segment. */
    PLACEMENT_CHOICES(ConfigKey.PLACEMENT_CHOICES, 2, 1, 8),
    /** How long a failure of many chunks at once keeps them from being LOST, milliseconds. */
    MASS_FAILURE_HOLD_MS(ConfigKey.MASS_FAILURE_HOLD_MS, 1_800_000, 0, 30L * 86_400_000, RulesLevel.V0_2),
    /** Running sinks per lease owner. */
    SINK_LIMIT_PER_CHUNK(ConfigKey.SINK_LIMIT_PER_CHUNK, 8, 0, 65_535, RulesLevel.V0_2),
    /** Share of the nodes that may be isolated for a poor network, parts per million. */
    SUBHEALTH_SHARE_PPM(ConfigKey.SUBHEALTH_SHARE_PPM, 20_000, 0, 1_000_000, RulesLevel.V0_2),
    /** Share of a pool that new data leaves for a rebuild at most, parts per million; 0: a tenth where a chunk may be lost, any share for what is larger. */
    REBUILD_HEADROOM_MAX_PPM(ConfigKey.REBUILD_HEADROOM_MAX_PPM, 0, 0, 1_000_000, RulesLevel.V0_3),
    /** Silence after which an extent manager must stop what holds slots, milliseconds. */
    EM_SESSION_TIMEOUT_MS(ConfigKey.EM_SESSION_TIMEOUT_MS, 30_000, 100, 3_600_000, RulesLevel.V0_3),
    /** The longest that a copy runs on after that, milliseconds. */
    COPY_DEADLINE_MS(ConfigKey.COPY_DEADLINE_MS, 120_000, 0, 7L * 86_400_000, RulesLevel.V0_3),
    /** A move begins only where fewer repositions than this are running. */
    MOVE_SLOTS_PER_CHUNK(ConfigKey.MOVE_SLOTS_PER_CHUNK, 8, 0, 65_535, RulesLevel.V0_3),
    /** Time between two plans, milliseconds. */
    BALANCE_PERIOD_MS(ConfigKey.BALANCE_PERIOD_MS, 60_000, 100, 3_600_000, RulesLevel.V0_3),
    /** Share of its capacity by which a chunk is off its target when balance starts, parts per million. */
    BALANCE_START_PPM(ConfigKey.BALANCE_START_PPM, 50_000, 0, 1_000_000, RulesLevel.V0_3),
    /** Share of its target by which a chunk is off at most when balance ends, parts per million. */
    BALANCE_END_PPM(ConfigKey.BALANCE_END_PPM, 10_000, 0, 1_000_000, RulesLevel.V0_3),
    /** The least time before a mode is relaxed again, milliseconds. */
    MODE_STAY_MS(ConfigKey.MODE_STAY_MS, 60_000, 0, 86_400_000, RulesLevel.V0_3),
    /** Share of the chunks whose health score may be lowered at once, parts per million. */
    DISK_HEALTH_SHARE_PPM(ConfigKey.DISK_HEALTH_SHARE_PPM, 200_000, 0, 1_000_000, RulesLevel.V0_3),
    /** 1: balance moves nothing in a pool while rebuilds can make progress there. */
    BALANCE_WAITS_FOR_RECOVERY(ConfigKey.BALANCE_WAITS_FOR_RECOVERY, 1, 0, 1, RulesLevel.V0_4),
    /** Fill of a pool's PERFORMANCE tier, pinned data left out, from which it sinks slowly, parts per million. */
    SINK_SLOW_PPM(ConfigKey.SINK_SLOW_PPM, 300_000, 0, 1_000_000, RulesLevel.V0_4),
    /** The same for the normal pace. */
    SINK_NORMAL_PPM(ConfigKey.SINK_NORMAL_PPM, 600_000, 0, 1_000_000, RulesLevel.V0_4),
    /** Fill of that tier, pinned data included, from which everything else sinks, parts per million. */
    SINK_FAST_PPM(ConfigKey.SINK_FAST_PPM, 800_000, 0, 1_000_000, RulesLevel.V0_4),
    /** Fill of that tier up to which extents are elevated, parts per million. */
    ELEVATE_LOAD_PPM(ConfigKey.ELEVATE_LOAD_PPM, 700_000, 0, 1_000_000, RulesLevel.V0_4),
    /** The longest that reservations wait for space reports after a restore, milliseconds. */
    RESTORE_WAIT_MS(ConfigKey.RESTORE_WAIT_MS, 60_000, 0, 86_400_000, RulesLevel.V0_5);

    private static final Setting[] BY_CODE = byCode();

    private final ConfigKey key;
    private final long defaultValue;
    private final long minimum;
    private final long maximum;
    private final int since;

    Setting(final ConfigKey key, final long defaultValue, final long minimum, final long maximum) {
        this(key, defaultValue, minimum, maximum, RulesLevel.V0_1);
    }

    Setting(final ConfigKey key, final long defaultValue, final long minimum, final long maximum, final int since) {
        this.key = key;
        this.defaultValue = defaultValue;
        this.minimum = minimum;
        this.maximum = maximum;
        this.since = since;
    }

    /** Finds a setting: the setting, or null where there is none. */
    public static @org.jspecify.annotations.Nullable Setting ofCode(final int code) {
        return code > 0 && code <= BY_CODE.length ? BY_CODE[code - 1] : null;
    }

    /** Whether there is such a setting at a level of the rules: false below the level that brought it. */
    public boolean isKnownAt(final int level) {
        return since <= level;
    }

    /** The key in the schema. */
    public ConfigKey key() {
        return key;
    }

    /** Value of a new cluster. */
    public long defaultValue() {
        return defaultValue;
    }

    /** Smallest value allowed. */
    public long minimum() {
        return minimum;
    }

    /** Largest value allowed. */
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
