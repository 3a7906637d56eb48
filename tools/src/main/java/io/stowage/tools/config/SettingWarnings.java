package io.stowage.tools.config;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.OverrideRow;
import io.stowage.client.blocking.PoolRow;
import io.stowage.client.blocking.PoolSettings;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.space.ExtentSettings;
import io.stowage.codecs.ConfigKey;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.text.Text;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.SettingText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Produces warnings about cluster settings whose values are valid but probably unintended. */
final class SettingWarnings {
    private static final Pattern DECIMAL_SIZE = Pattern.compile("(.*[0-9]\\s*[kmgt])b\\s*", Pattern.CASE_INSENSITIVE);

    private static final ConfigKey SLOTS = ConfigKey.REPOSITION_LIMIT_PER_CHUNK;
    private static final long ALL_PPM = 1_000_000;
    private static final long HALF_PPM = ALL_PPM / 2;

    /** The time that a client needs, with default settings, to detect a failed leader and reach the new one. */
    private static final long FAILOVER_MS = 10_000;

    /** The shortest balance period that causes no warning: several heartbeats of an extent manager. */
    private static final long SHORT_PERIOD_MS = 10_000;

    /** The lowest cap on copies that causes no warning. At this rate, a terabyte takes 11 days. */
    private static final long LOW_CAP_BYTES_PER_SECOND = 1L << 20;

    private SettingWarnings() {}

    /**
     * Returns a warning for each sign that a cluster setting's new value is a mistake.
     *
     * @param text the value as the user typed it.
     * @param pool the pool that has got its own value, or null if the cluster's was changed.
     * @param operator used to query related settings and the cluster's state.
     */
    static List<String> of(
            final ConfigKey key,
            final String text,
            final long value,
            final @Nullable PoolRow pool,
            final BlockingOperator operator) {
        final List<String> warnings = new ArrayList<>();
        final String suggestion = ClusterSetting.suggestWithUnit(key, text);
        if (!suggestion.isEmpty()) {
            warnings.add("'" + text + "' without a unit is " + ClusterSetting.text(key, value) + "; write '"
                    + suggestion + "' if that is meant");
        }
        switch (key) {
            case RECOVER_DELAY_MS -> addRecoverDelay(warnings, operator);
            case CHUNK_SESSION_TIMEOUT_MS -> {
                addShortSession(
                        warnings,
                        key,
                        value,
                        ChunkSettings.DEFAULTS.keepAliveIntervalNs(),
                        "keepalives",
                        "chunks count as unresponsive");
                addRecoverDelay(warnings, operator);
            }
            case EM_SESSION_TIMEOUT_MS ->
                addShortSession(
                        warnings,
                        key,
                        value,
                        ExtentSettings.HEARTBEAT_INTERVAL_DEFAULT_NS,
                        "heartbeats",
                        "extent managers stop their copies");
            case COPY_DEADLINE_MS -> addShortDeadline(warnings, value, operator);
            case EXTENT_BYTES -> {
                addDecimal(warnings, text, value);
                addCapacity(warnings, value, operator);
            }
            case THIN_BLOCK_BYTES -> addDecimal(warnings, text, value);
            case REBUILD_HEADROOM_MAX_PPM -> addHeadroomLimit(warnings, text, value, pool);
            case MASS_FAILURE_NODE_CHUNKS -> {
                if (new ClusterQueries(operator).rules().level() >= FeatureLevel.V0_3) {
                    warnings.add(
                            "this has no effect from feature level 3 on: a single unresponsive node is lost after RECOVER_DELAY_MS,"
                                    + " however many chunks it has");
                }
            }
            case MOVE_SLOTS_PER_CHUNK, REPOSITION_LIMIT_PER_CHUNK ->
                addSlots(warnings, key, value, pool, operator.poolSettings());
            case COPY_BYTES_PER_SECOND_PER_NODE -> addCopyCap(warnings, text, value, operator);
            case BALANCE_START_PPM, BALANCE_END_PPM -> {
                if (value >= HALF_PPM) {
                    warnings.add(
                            "this is how far a chunk may be off its target, not how full it may be: balance will hardly ever run");
                }
            }
            case SINK_SLOW_PPM, SINK_NORMAL_PPM, SINK_FAST_PPM, ELEVATE_LOAD_PPM ->
                addTierOrder(warnings, config(operator));
            case BALANCE_WAITS_FOR_RECOVERY -> {
                if (value == 0) {
                    warnings.add(
                            "balance then competes with rebuilds for disks and network, and may move segments that it has to move again");
                }
            }
            case BALANCE_PERIOD_MS -> {
                if (value < SHORT_PERIOD_MS) {
                    warnings.add(
                            "each plan cancels the unfinished moves of the previous one, which extent managers may only just have received; "
                                    + ClusterSetting.text(key, SHORT_PERIOD_MS) + " or more is safe");
                }
            }
            default -> {}
        }
        return warnings;
    }

    private static void addSlots(
            final List<String> warnings,
            final ConfigKey key,
            final long value,
            final @Nullable PoolRow pool,
            final PoolSettings settings) {
        final boolean isOfMoves = key == ConfigKey.MOVE_SLOTS_PER_CHUNK;
        final String where = pool == null ? "" : " in pool " + pool.name();
        if (value == 0) {
            warnings.add(
                    isOfMoves
                            ? "this stops drains" + where
                                    + " too: no chunk that is being removed is emptied, and poor spread is not repaired; to keep drains running: stowage rebalance pause"
                            : "this stops rebuilds and drains" + where + ": no copy begins");
        } else if (isOfMoves) {
            addAllSlotsTaken(
                    warnings,
                    value,
                    settings.value(pool == null ? 0 : pool.pool(), SLOTS).orElseThrow(),
                    where);
            for (final OverrideRow own : settings.overridesOf(SLOTS)) {
                if (pool == null && settings.override(own.pool(), key).isEmpty()) {
                    addAllSlotsTaken(warnings, value, own.value(), " in pool " + own.poolName());
                }
            }
        }
    }

    private static void addAllSlotsTaken(
            final List<String> warnings, final long moveSlots, final long slots, final String where) {
        if (slots <= moveSlots) {
            warnings.add("moves may take all " + Text.count(slots, "slot") + " of a chunk" + where
                    + " (REPOSITION_LIMIT_PER_CHUNK), and a rebuild then waits until one ends");
        }
    }

    private static void addCopyCap(
            final List<String> warnings, final String text, final long value, final BlockingOperator operator) {
        if (value == 0 && text.chars().anyMatch(Character::isDigit)) {
            warnings.add(
                    "0 means NONE, which removes the cap; to stop all copies: stowage config set REPOSITION_LIMIT_PER_CHUNK 0"
                            + operator.poolSettings().overridesOf(SLOTS).stream()
                                    .map(own -> ", and again with" + SettingText.poolOption(own.poolName(), own.pool()))
                                    .collect(Collectors.joining()));
        } else if (value > 0 && value < LOW_CAP_BYTES_PER_SECOND) {
            warnings.add("this nearly stops rebuilds and drains, also of extents that are one failure from loss");
        }
    }

    private static void addShortSession(
            final List<String> warnings,
            final ConfigKey key,
            final long valueMs,
            final long intervalNs,
            final String messageName,
            final String consequence) {
        final long intervalMs = TimeUnit.NANOSECONDS.toMillis(intervalNs);
        final String advice = "; " + ClusterSetting.text(key, FAILOVER_MS) + " or more is safe";
        if (valueMs <= intervalMs) {
            warnings.add(consequence + " even in a healthy cluster: by default " + ClusterSetting.text(key, intervalMs)
                    + " pass between two " + messageName + ", and a failover takes longer" + advice);
        } else if (valueMs < FAILOVER_MS) {
            warnings.add("a failover may take longer, and then all " + consequence + advice);
        }
    }

    private static void addShortDeadline(
            final List<String> warnings, final long valueMs, final BlockingOperator operator) {
        final long takenMs = new ClusterQueries(operator).steering().repositionMs();
        if (valueMs <= takenMs) {
            warnings.add("the slots of a dead extent manager go to others while its copies still run"
                    + (takenMs == 0
                            ? ""
                            : ": they take " + ClusterSetting.text(ConfigKey.COPY_DEADLINE_MS, takenMs)
                                    + " on average"));
        }
    }

    private static Map<ConfigKey, Long> config(final BlockingOperator operator) {
        final Map<ConfigKey, Long> config = new EnumMap<>(ConfigKey.class);
        for (final ConfigRow row : operator.config()) {
            config.put(row.key(), row.value());
        }
        return config;
    }

    private static void addTierOrder(final List<String> warnings, final Map<ConfigKey, Long> config) {
        final long normal = config.getOrDefault(ConfigKey.SINK_NORMAL_PPM, 0L);
        final long fast = config.getOrDefault(ConfigKey.SINK_FAST_PPM, ALL_PPM);
        if (config.getOrDefault(ConfigKey.SINK_SLOW_PPM, 0L) > normal || normal > fast) {
            warnings.add(
                    "a mode is skipped: SINK_SLOW_PPM, SINK_NORMAL_PPM and SINK_FAST_PPM are meant to rise in this order");
        }
        if (config.getOrDefault(ConfigKey.ELEVATE_LOAD_PPM, 0L) >= fast) {
            warnings.add(
                    "elevating alone can fill the tier up to SINK_FAST_PPM, which sinks data that is in use; keep ELEVATE_LOAD_PPM well below it");
        }
    }

    private static void addRecoverDelay(final List<String> warnings, final BlockingOperator operator) {
        final Map<ConfigKey, Long> config = config(operator);
        final long lostMs = config.getOrDefault(ConfigKey.RECOVER_DELAY_MS, Long.MAX_VALUE);
        final long disconnectedMs = config.getOrDefault(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 0L);
        if (lostMs <= disconnectedMs) {
            warnings.add("a chunk is LOST as soon as it is DISCONNECTED: RECOVER_DELAY_MS ("
                    + ClusterSetting.text(ConfigKey.RECOVER_DELAY_MS, lostMs)
                    + ") is meant to be longer than CHUNK_SESSION_TIMEOUT_MS ("
                    + ClusterSetting.text(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, disconnectedMs) + ")");
        }
    }

    /**
     * Warns about two likely mistakes in the limit on space reserved for rebuilds: 0 intended as "none" (it means
     * automatic), and the share to fill, such as 90 %, given instead of the share to keep free.
     */
    private static void addHeadroomLimit(
            final List<String> warnings, final String text, final long value, final @Nullable PoolRow pool) {
        if (value == 0 && text.chars().anyMatch(Character::isDigit)) {
            warnings.add(
                    "0 means AUTO, which reserves rebuild headroom; to reserve none: stowage config set REBUILD_HEADROOM NONE"
                            + (pool == null ? "" : SettingText.poolOption(pool.name(), pool.pool())));
        } else if (value > HALF_PPM && value < ALL_PPM) {
            warnings.add("this is the share that new data leaves free, not the one that it fills; write '"
                    + ClusterSetting.text(ConfigKey.REBUILD_HEADROOM_MAX_PPM, ALL_PPM - value) + "' if that is meant");
        }
    }

    private static void addDecimal(final List<String> warnings, final String text, final long value) {
        final Matcher decimal = DECIMAL_SIZE.matcher(text);
        if (decimal.matches()) {
            warnings.add("'" + text + "' counts in steps of 1000 and is " + Text.bytes(value) + "; write '"
                    + decimal.group(1) + "iB' if that is meant");
        }
    }

    private static void addCapacity(final List<String> warnings, final long value, final BlockingOperator operator) {
        final long largest = operator.chunks().stream()
                .mapToLong(ChunkRow::capacityBytes)
                .max()
                .orElse(0);
        if (largest > 0 && value >= largest) {
            warnings.add("no chunk is large enough for an extent of " + Text.bytes(value) + ": the largest has "
                    + Text.bytes(largest));
        }
    }
}
