package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.OverrideRow;
import io.stowage.client.blocking.PoolSettings;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.state.Setting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the settings that a pool can override. A message must show the value that applies to its pool, and a command
 * that changed the cluster's value would have no effect on a pool that has its own.
 */
public record SettingText(PoolSettings settings) {
    /** Knows no value, and therefore adds none to a message. */
    public static final SettingText NONE = new SettingText(new PoolSettings(List.of(), List.of()));

    private static final long WHOLE_PPM = 1_000_000;

    /** Matches the name of a per-pool setting, unless it is the argument of a command. */
    private static final Pattern KEY = Pattern.compile(
            Setting.PER_POOL.stream().map(Enum::name).collect(Collectors.joining("|", "(?<!set )\\b(", ")\\b")));

    public static SettingText of(final BlockingQueries state) {
        return new SettingText(state.poolSettings());
    }

    /** Returns the option that selects a pool in a suggested command, with a leading space. */
    public static String poolOption(final String name, final int pool) {
        return " --pool " + Finding.inCommand(name, pool);
    }

    /** Returns the {@code --pool} option that a command needs to change a pool's value; empty if it needs none. */
    public String poolOption(final int pool, final ConfigKey key) {
        return settings.override(pool, key)
                .map(row -> poolOption(row.poolName(), pool))
                .orElse("");
    }

    /**
     * Adds the current value after each per-pool setting that a message names, as in {@code HIGH_WATER_PPM (80.0 %, set
     * with --pool fast)}.
     *
     * @param pools the IDs of the pools that the message is about.
     */
    public String withValues(final String message, final Collection<Integer> pools) {
        return KEY.matcher(message).replaceAll(name -> {
            final String values = values(ConfigKey.valueOf(name.group()), pools);
            return Matcher.quoteReplacement(name.group() + (values.isEmpty() ? "" : " (" + values + ')'));
        });
    }

    private String values(final ConfigKey key, final Collection<Integer> pools) {
        final List<OverrideRow> own = settings.overridesOf(key).stream()
                .filter(row -> pools.contains(row.pool()))
                .toList();
        final List<String> parts = new ArrayList<>();
        own.forEach(row -> parts.add(text(key, row.value()) + ", set with" + poolOption(row.pool(), key)));
        if (own.isEmpty() || own.size() < pools.stream().distinct().count()) {
            clusterValue(key).ifPresent(value -> parts.add((own.isEmpty() ? "" : "otherwise ") + text(key, value)));
        }
        return String.join("; ", parts);
    }

    private static String text(final ConfigKey key, final long value) {
        return switch (key) {
            case REBUILD_HEADROOM -> FailureDomain.get((short) value).name();
            case SURVIVE_LOSS_OF -> SurvivalRule.get((short) value).name();
            case MOVE_SLOTS_PER_CHUNK, REPOSITION_LIMIT_PER_CHUNK -> Figures.count(value);
            case REBUILD_HEADROOM_MAX_PPM -> value == 0 ? "AUTO" : Figures.percent(value, WHOLE_PPM);
            default -> Figures.percent(value, WHOLE_PPM);
        };
    }

    /** Returns a remark on how long a wait for a stable topology can last, with a leading space; empty if not known. */
    String stableTopologyWait() {
        final OptionalLong waitMs = clusterValue(ConfigKey.TOPOLOGY_STABLE_MS);
        return waitMs.isEmpty() ? "" : " (in at most " + Figures.duration(waitMs.getAsLong()) + ')';
    }

    /** Returns whether the settings let no copy start in a pool. */
    public boolean stopsRebuilds(final int pool) {
        return isZero(pool, ConfigKey.REPOSITION_LIMIT_PER_CHUNK);
    }

    /** Returns whether the settings let no move start in a pool. */
    public boolean stopsMoves(final int pool) {
        return stopsRebuilds(pool) || isZero(pool, ConfigKey.MOVE_SLOTS_PER_CHUNK);
    }

    /** Returns the commands that let rebuilds start in those of the pools that have no slots for them. */
    String allowRebuilds(final Collection<Integer> pools) {
        return giveSlots(pools, ConfigKey.REPOSITION_LIMIT_PER_CHUNK);
    }

    /** Returns the commands that let moves start in those of the pools that have no slots for them. */
    String allowMoves(final Collection<Integer> pools) {
        return giveSlots(pools, ConfigKey.MOVE_SLOTS_PER_CHUNK, ConfigKey.REPOSITION_LIMIT_PER_CHUNK);
    }

    private String giveSlots(final Collection<Integer> pools, final ConfigKey... keys) {
        return pools.stream()
                .flatMap(
                        pool -> Stream.of(keys).filter(key -> isZero(pool, key)).map(key -> undoZero(pool, key)))
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    /** Removing an override does not help if the cluster's value is 0 too. */
    private String undoZero(final int pool, final ConfigKey key) {
        final String option = poolOption(pool, key);
        return option.isEmpty() || clusterValue(key).orElse(0) != 0
                ? "'stowage config reset " + key + option + '\''
                : "'stowage config set " + key + ' '
                        + Setting.valueOf(key.name()).defaultValue() + option + '\'';
    }

    private boolean isZero(final int pool, final ConfigKey key) {
        return settings.value(pool, key).equals(OptionalLong.of(0));
    }

    /** No pool has the ID 0, so nothing overrides its value. */
    private OptionalLong clusterValue(final ConfigKey key) {
        return settings.value(0, key);
    }
}
