package io.stowage.common.config;

import io.stowage.client.blocking.ConfigRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.common.text.Quantity;
import io.stowage.common.text.Text;
import io.stowage.common.text.UserInput;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.state.Setting;
import io.stowage.scenario.NearestName;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses and formats the values of cluster settings. The suffix of a key's name determines the unit. */
public final class ClusterSetting {
    private static final BigDecimal PPM_PER_PERCENT = BigDecimal.valueOf(10_000);
    private static final Map<ConfigKey, List<String>> NAMED = Map.of(
            ConfigKey.MIN_SPREAD, List.of("CHUNK", "NODE"),
            ConfigKey.REBUILD_HEADROOM,
                    Stream.of(RebuildHeadroom.Level.values()).map(Enum::name).toList(),
            ConfigKey.REBUILD_HEADROOM_MAX_PPM, List.of("AUTO"),
            ConfigKey.SURVIVE_LOSS_OF, List.of("NONE", "NODE", "BRICK", "RACK", "ZONE"),
            ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, List.of("NONE"));

    private static final long TENTH_PPM = 100_000;
    private static final long TYPICAL_CAP_BYTES_PER_SECOND = 100L << 20;
    private static final long MS_PER_SECOND = 1_000;
    private static final long NS_PER_MS = 1_000_000;

    private ClusterSetting() {}

    /**
     * Looks up a key by name.
     *
     * @param name a name such as {@code HIGH_WATER_PPM} or {@code high-water-ppm}.
     * @throws IllegalArgumentException if there is no such key; the message suggests the nearest one.
     */
    public static ConfigKey key(final String name) {
        final String wanted = name.toUpperCase(Locale.ROOT).replace('-', '_');
        final List<ConfigKey> known = keys();
        return known.stream()
                .filter(key -> key.name().equals(wanted))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no key '" + name + "'; the nearest one is "
                        + NearestName.of(wanted, known.stream().map(Enum::name).toList())));
    }

    /** Returns the keys of all cluster settings. */
    public static List<ConfigKey> keys() {
        return Stream.of(ConfigKey.values())
                .filter(key -> key != ConfigKey.NULL_VAL && key != ConfigKey.SBE_UNKNOWN)
                .toList();
    }

    /** Returns whether a pool can override a setting. */
    public static boolean isPerPool(final ConfigKey key) {
        final Setting setting = Setting.ofCode(key.value());
        return setting != null && setting.isPerPool();
    }

    /**
     * Checks that a pool can override a setting.
     *
     * @throws IllegalArgumentException if it cannot; the message lists the settings that it can override.
     */
    public static void requirePerPool(final ConfigKey key) {
        if (!isPerPool(key)) {
            throw new IllegalArgumentException(key + " applies to the whole cluster; a pool can override only "
                    + Setting.PER_POOL.stream().map(Enum::name).sorted().collect(Collectors.joining(", ")));
        }
    }

    /** Returns the symbolic values of all settings, such as {@code NODE} and {@code AUTO}. */
    public static List<String> namedValues() {
        return NAMED.values().stream().flatMap(List::stream).distinct().sorted().toList();
    }

    /** Describes the syntax of a setting's value. */
    public static String form(final ConfigKey key) {
        final List<String> names = NAMED.getOrDefault(key, List.of());
        final Quantity quantity = quantity(key);
        return quantity == Quantity.COUNT && !names.isEmpty()
                ? String.join(", ", names)
                : String.join("", names.stream().map(name -> name + ", or ").toList())
                        + (isRate(key) ? ByteRate.FORM : quantity.form());
    }

    /** Formats a setting as it is in effect. */
    public static String text(final ConfigRow row) {
        return row.changed() ? text(row.key(), row.value()) : defaultText(row.key(), row.value());
    }

    /** Formats the value of a setting that is not set. */
    public static String defaultText(final ConfigKey key, final long value) {
        return key == ConfigKey.RESTORE_WAIT_MS ? "no limit" : text(key, value);
    }

    /** Formats a value with its unit, such as {@code 85 %}, so that {@link #value} parses it back exactly. */
    public static String text(final ConfigKey key, final long value) {
        final String name = key.name();
        final List<String> names = NAMED.getOrDefault(key, List.of());
        if (value >= 0 && value < names.size()) {
            return names.get((int) value);
        }
        if (isRate(key)) {
            return readBack(key, value, Text.bytes(value) + "/s", Text.count(value) + " B/s");
        }
        if (name.endsWith("_BYTES")) {
            return readBack(key, value, Text.bytes(value), Text.count(value) + " B");
        }
        if (name.endsWith("_PPM")) {
            return BigDecimal.valueOf(value)
                            .divide(PPM_PER_PERCENT)
                            .stripTrailingZeros()
                            .toPlainString() + " %";
        }
        if (name.endsWith("_MS")) {
            return value % MS_PER_SECOND == 0
                    ? readBack(key, value, Text.duration(value), value / MS_PER_SECOND + " s")
                    : value + " ms";
        }
        return Text.count(value);
    }

    private static String readBack(final ConfigKey key, final long value, final String brief, final String exact) {
        return value >= 0 && value(key, brief) == value ? brief : exact;
    }

    /**
     * Parses a value into the setting's unit.
     *
     * @param text a value such as {@code 85%}, {@code 256MiB} or {@code 15s}.
     * @throws IllegalArgumentException if the text is invalid; the message shows the syntax.
     */
    public static long value(final ConfigKey key, final String text) {
        final List<String> names = NAMED.getOrDefault(key, List.of());
        final int named = names.indexOf(UserInput.value(text).toUpperCase(Locale.ROOT));
        if (named >= 0) {
            return named;
        }
        final Quantity quantity = quantity(key);
        try {
            final long value = isRate(key) ? ByteRate.read(text) : quantity.read(text);
            return quantity == Quantity.TIME ? Math.ceilDiv(value, NS_PER_MS) : value;
        } catch (final IllegalArgumentException notAValue) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a value of " + key
                            + (quantity != Quantity.COUNT || names.isEmpty()
                                    ? ": " + notAValue.getMessage()
                                            + (names.isEmpty()
                                                    ? ""
                                                    : "; " + String.join(", ", names) + " is accepted too")
                                    : "; write " + String.join(", ", names.subList(0, names.size() - 1)) + " or "
                                            + names.getLast()),
                    notAValue);
        }
    }

    /**
     * Suggests the intended value for a bare number that is far below the typical one, and so has probably lost its
     * unit.
     *
     * @return a value such as {@code 85 %}, or an empty string if the text is plausible.
     */
    public static String suggestWithUnit(final ConfigKey key, final String text) {
        final Setting setting = Setting.ofCode(key.value());
        final Quantity quantity = quantity(key);
        final long typical = setting == null ? 0 : typicalValue(setting) * (quantity == Quantity.TIME ? NS_PER_MS : 1);
        final String suggestion = quantity.suggestUnit(text, typical);
        return setting != null && !suggestion.isEmpty() && value(key, suggestion) <= setting.maximum()
                ? suggestion
                : "";
    }

    /**
     * Returns a setting's typical value: its default, unless that is a name such as AUTO or NONE.
     */
    private static long typicalValue(final Setting setting) {
        return switch (setting) {
            case REBUILD_HEADROOM_MAX_PPM -> TENTH_PPM;
            case COPY_BYTES_PER_SECOND_PER_NODE -> TYPICAL_CAP_BYTES_PER_SECOND;
            default -> setting.defaultValue();
        };
    }

    private static boolean isRate(final ConfigKey key) {
        return key.name().contains("_BYTES_PER_SECOND");
    }

    private static Quantity quantity(final ConfigKey key) {
        final String name = key.name();
        if (name.endsWith("_BYTES") || isRate(key)) {
            return Quantity.SIZE;
        }
        if (name.endsWith("_PPM")) {
            return Quantity.SHARE;
        }
        return name.endsWith("_MS") ? Quantity.TIME : Quantity.COUNT;
    }
}
