package io.stowage.common.config;

import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.stowage.common.text.Quantity;
import io.stowage.common.text.ToolException;
import io.stowage.common.text.UserInput;
import io.stowage.scenario.NearestName;
import io.stowage.server.cluster.config.ElectionContext;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The value and source of every process setting. Immutable.
 *
 * <p>In descending precedence, the sources are: command options, {@code -D} on the command line, the settings that a
 * server recorded in its directory, {@code -Dstowage.} JVM properties, environment variables, the configuration file,
 * and the defaults.
 */
public final class Settings {
    /** Name of the configuration file in a data directory. */
    public static final String FILE = "stowage.conf";

    /** Environment variable that names the data directory. */
    public static final String DIRECTORY_VARIABLE = "STOWAGE_DIR";

    private static final String DEFAULT = "default";
    private static final String VALUE = "value";
    private static final String SYSTEM_PREFIX = "stowage.";
    private static final String VARIABLE_PREFIX = "STOWAGE_";

    /** The {@code STOWAGE_} variables for the launcher and the data directory, which are not settings. */
    private static final List<String> OTHER_VARIABLES =
            List.of(DIRECTORY_VARIABLE, "STOWAGE_OPTS", "STOWAGE_BUILD", "STOWAGE_CACHE");

    /**
     * Matches the variables that Kubernetes injects for a service named stowage or stowage-something. They are ignored.
     */
    private static final Pattern SERVICE_LINK = Pattern.compile(
            "STOWAGE_(.+_)?(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)=.*"
                    + "|STOWAGE_(.+_)?PORT=(tcp|udp|sctp)://.*");

    /** The keys that no longer exist. A configuration file that has one must still load after an upgrade. */
    public static final Set<String> REMOVED_KEYS = Set.of("server.accounts-file");

    private final Map<Key, Setting> byKey;

    private final List<String> fileWarnings;

    private Settings(final Map<Key, Setting> byKey, final List<String> fileWarnings) {
        this.fileWarnings = List.copyOf(fileWarnings);
        this.byKey = byKey;
    }

    /** An unparsed value (a string or a list of strings) and its source. */
    private record Setting(Object value, String source) {}

    /**
     * Loads the settings from a file, the environment, JVM properties and command-line overrides.
     *
     * @param file the configuration file, or null for none.
     * @throws ToolException if the file cannot be read, or any source has an unknown key.
     */
    public static Settings load(final @Nullable Path file, final Map<String, String> overrides) {
        return load(null, file, overrides);
    }

    /**
     * Loads the settings from all sources, including those that a server recorded, which only the command line
     * overrides.
     *
     * @param recorded the file in which a server recorded its effective settings, or null for none.
     * @param file the configuration file, or null for none.
     * @throws ToolException if a file cannot be read, or any source has an unknown key.
     */
    public static Settings load(
            final @Nullable Path recorded, final @Nullable Path file, final Map<String, String> overrides) {
        return load(recorded, file, overrides, System.getenv(), systemProperties());
    }

    public static Settings load(
            final @Nullable Path file,
            final Map<String, String> overrides,
            final Map<String, String> environment,
            final Map<String, String> properties) {
        return load(null, file, overrides, environment, properties);
    }

    private static Settings load(
            final @Nullable Path recorded,
            final @Nullable Path file,
            final Map<String, String> overrides,
            final Map<String, String> environment,
            final Map<String, String> properties) {
        final Map<Key, Setting> found = new EnumMap<>(Key.class);
        for (final Key key : Key.values()) {
            found.put(key, new Setting(rawValue(key, key.defaultText()), DEFAULT));
        }
        final List<String> warnings = new ArrayList<>();
        if (file != null) {
            addFile(found, file, warnings);
        }
        addVariables(found, environment);
        addPaths(found, properties, "-D" + SYSTEM_PREFIX, "-D" + SYSTEM_PREFIX);
        if (recorded != null) {
            addFile(found, recorded, warnings);
        }
        addPaths(found, overrides, "-D ", "command line");
        return new Settings(found, warnings);
    }

    /**
     * Loads the settings from one file, ignoring the environment and JVM properties.
     *
     * @throws ToolException if the file cannot be read, or has an unknown key.
     */
    public static Settings ofFile(final Path file) {
        return load(null, file, Map.of(), Map.of(), Map.of());
    }

    /** Returns a new, mutable map of the explicitly set values, in configuration file syntax. */
    public Map<Key, String> explicitValues() {
        final Map<Key, String> explicit = new EnumMap<>(Key.class);
        for (final Key key : Key.values()) {
            if (isSet(key)) {
                explicit.put(
                        key,
                        setting(key).value instanceof List<?> list
                                ? list.stream()
                                        .map(element -> ConfigUtil.quoteString(String.valueOf(element)))
                                        .collect(Collectors.joining(", ", "[", "]"))
                                : text(key));
            }
        }
        return explicit;
    }

    /**
     * Returns a copy that disables all network listeners and uses a private media driver, for a server that is embedded
     * in a command and has no other clients.
     */
    public Settings withoutListeners() {
        final Map<Key, @Nullable String> closed = new EnumMap<>(Key.class);
        closed.put(Key.SERVER_ENDPOINT, "");
        closed.put(Key.SERVER_DATAGRAM_PORT, "none");
        closed.put(Key.ADMIN_ENDPOINT, "none");
        closed.put(Key.ADMIN_PROBE_PORT, "0");
        closed.put(Key.TLS_ENDPOINT, "");
        closed.put(Key.MEDIA_AERON_DIRECTORY, "");
        closed.put(Key.MEDIA_EMBEDDED_DRIVER, "true");
        return with(closed);
    }

    /**
     * Returns a copy with values from command options applied.
     *
     * @param explicit the new values; a null value leaves its key unchanged.
     */
    public Settings with(final Map<Key, @Nullable String> explicit) {
        final Map<Key, Setting> all = new EnumMap<>(byKey);
        explicit.forEach((key, value) -> {
            if (value != null) {
                all.put(key, new Setting(rawValue(key, value), "command line"));
            }
        });
        return new Settings(all, fileWarnings);
    }

    /** Returns a setting as a string. Throws {@link ToolException} if it is a list. */
    public String string(final Key key) {
        if (setting(key).value instanceof String text) {
            return text;
        }
        throw invalidValue(key, "it is a list");
    }

    /** Parses a setting as a whole number. */
    public int count(final Key key) {
        final long count = read(key, Quantity.COUNT::readWithDecimalPoint);
        if (count > Integer.MAX_VALUE) {
            throw invalidValue(key, "it is larger than " + Integer.MAX_VALUE);
        }
        return (int) count;
    }

    /** Parses a setting as a size, in bytes. */
    public long bytes(final Key key) {
        return read(key, Quantity.SIZE::readWithDecimalPoint);
    }

    /** Parses a setting as a size in bytes, which must fit an {@code int}. */
    public int smallBytes(final Key key) {
        final long bytes = bytes(key);
        if (bytes > Integer.MAX_VALUE) {
            throw invalidValue(key, "it is larger than " + Integer.MAX_VALUE + " bytes");
        }
        return (int) bytes;
    }

    /** Parses a setting as a duration, in nanoseconds. */
    public long nanos(final Key key) {
        return read(key, Quantity.TIME::readWithDecimalPoint);
    }

    /** Parses a setting as a boolean: true, yes or on; false, no or off. */
    public boolean isTrue(final Key key) {
        return switch (string(key).toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw invalidValue(key, "it is neither true nor false");
        };
    }

    /** Parses a setting as a list of strings. */
    public List<String> list(final Key key) {
        if (setting(key).value instanceof List<?> list) {
            return list.stream().map(String::valueOf).toList();
        }
        return read(key, UserInput::list);
    }

    /** Parses a setting as one of the given enum constants, ignoring case. */
    public <E extends Enum<?>> E constant(final Key key, final E[] values) {
        final String text = string(key).toUpperCase(Locale.ROOT).replace('-', '_');
        return Stream.of(values)
                .filter(value -> value.name().equals(text))
                .findFirst()
                .orElseThrow(() -> invalidValue(
                        key,
                        "it is not one of "
                                + String.join(
                                        ", ",
                                        Stream.of(values)
                                                .map(value -> value.name().toLowerCase(Locale.ROOT))
                                                .toList())));
    }

    /**
     * Builds a server configuration from the given keys. All others keep their defaults, so that an invalid but unused
     * setting cannot prevent startup.
     *
     * @throws ToolException if one of the values is invalid.
     */
    public HostConfig config(final List<Key> keys) {
        final HostConfig config = new HostConfig();
        keys.stream().filter(this::isSet).forEach(key -> copy(key, config));
        return config;
    }

    private void copy(final Key key, final HostConfig config) {
        switch (key.kind()) {
            case COUNT -> config.set(key, count(key));
            case SIZE -> config.set(key, key.isSmall() ? smallBytes(key) : bytes(key));
            case DURATION -> config.set(key, nanos(key));
            case TRUTH -> config.set(key, isTrue(key));
            case TEXT -> {
                if (key.choices().length == 0) {
                    config.set(key, string(key));
                } else {
                    config.set(key, constant(key, key.choices()));
                }
            }
            case LIST -> throw new IllegalArgumentException("a host takes no lists: " + key.path());
        }
    }

    /** Returns whether any source sets the key explicitly. */
    public boolean isSet(final Key key) {
        return !setting(key).source.equals(DEFAULT);
    }

    /** Returns the source of a value, such as {@code default} or {@code environment STOWAGE_SERVER_ENDPOINT}. */
    public String source(final Key key) {
        return setting(key).source;
    }

    /** Returns a setting's unparsed value, for display. */
    public String text(final Key key) {
        return setting(key).value.toString();
    }

    /**
     * Like {@link #text}, but for an unset election timing, returns the value that a member derives from the other
     * timings.
     */
    public String effectiveText(final Key key) {
        final List<Key> times =
                List.of(Key.CLUSTER_ELECTION_TIMEOUT, Key.CLUSTER_HEARTBEAT_INTERVAL, Key.CLUSTER_CANDIDATE_TIMEOUT);
        if (isSet(key) || !times.contains(key)) {
            return text(key);
        }
        try {
            final ElectionContext elections = new ElectionContext(config(times));
            final long timeNs = switch (key) {
                case CLUSTER_ELECTION_TIMEOUT -> elections.electionTimeoutNs();
                case CLUSTER_HEARTBEAT_INTERVAL -> elections.heartbeatIntervalNs();
                default -> elections.candidateTimeoutNs();
            };
            return timeNs == key.defaultNumber() ? text(key) : TimeUnit.NANOSECONDS.toMillis(timeNs) + "ms";
        } catch (final ToolException invalid) {
            // No member starts with these settings, and the listing must still show the invalid one.
            return text(key);
        }
    }

    /**
     * Returns warnings about settings that probably do not mean what was intended. They are not errors, because a server
     * that runs with them must still start after an upgrade.
     */
    public List<String> warnings() {
        final List<String> all = new ArrayList<>(fileWarnings);
        Stream.of(Key.values())
                .filter(this::isSet)
                .forEach(key -> ambiguity(key).ifPresent(all::add));
        all.addAll(unitWarnings());
        return all;
    }

    private Optional<String> ambiguity(final Key key) {
        final Quantity quantity = switch (key.kind()) {
            case COUNT -> Quantity.COUNT;
            case SIZE -> Quantity.SIZE;
            case DURATION -> Quantity.TIME;
            default -> null;
        };
        return quantity == null
                        || parseError(key, quantity::readWithDecimalPoint).isPresent()
                ? Optional.empty()
                : parseError(key, quantity::read)
                        .map(why -> key.path() + " (" + source(key) + ") is " + text(key)
                                + ", which is read with a decimal point, but " + why);
    }

    private Optional<String> parseError(final Key key, final Function<String, Long> reader) {
        try {
            final var _ = reader.apply(text(key));
            return Optional.empty();
        } catch (final IllegalArgumentException wrong) {
            return Optional.of(String.valueOf(wrong.getMessage()));
        }
    }

    /**
     * Returns warnings about sizes and durations that were given without a unit and are implausible as bytes or
     * milliseconds.
     */
    private List<String> unitWarnings() {
        return Stream.of(Key.values())
                .filter(key -> !suggestedValue(key).isEmpty())
                .map(key -> key.path() + " (" + source(key) + ") is " + text(key)
                        + (key.kind() == Key.Kind.SIZE ? " bytes" : " milliseconds") + "; write '" + suggestedValue(key)
                        + "' if that is meant")
                .toList();
    }

    private String suggestedValue(final Key key) {
        return switch (key.kind()) {
            case SIZE -> Quantity.SIZE.suggestUnit(text(key), key.defaultNumber());
            case DURATION -> Quantity.TIME.suggestUnit(text(key), key.defaultNumber());
            default -> "";
        };
    }

    /** Returns an exception that reports an invalid value, with its key and source. */
    public ToolException invalidValue(final Key key, final String why) {
        return new ToolException(
                "the value '" + text(key) + "' of " + key.path() + " (" + source(key) + ") cannot be used: " + why);
    }

    private Setting setting(final Key key) {
        return Optional.ofNullable(byKey.get(key)).orElseThrow();
    }

    private <V> V read(final Key key, final Function<String, V> reader) {
        try {
            return reader.apply(string(key));
        } catch (final IllegalArgumentException wrong) {
            throw invalidValue(key, String.valueOf(wrong.getMessage()));
        }
    }

    private static void addFile(final Map<Key, Setting> found, final Path file, final List<String> warnings) {
        if (!Files.isReadable(file)) {
            throw new ToolException("the configuration file " + file
                    + " cannot be read; check its name and permissions, or create one with 'stowage init'");
        }
        HoconFile.read(file, warnings).entrySet().forEach(entry -> {
            final String path = entry.getKey().replace("\"", "");
            final String where = entry.getValue().origin().description().replaceFirst(": ([0-9]+)$", ":$1");
            if (REMOVED_KEYS.contains(path)) {
                warnings.add(where + ": " + path + " no longer exists; delete it");
                return;
            }
            final Key key = Key.ofPath(path).orElseThrow(() -> unknown(path, where));
            found.put(key, new Setting(rawValue(key, entry.getValue()), where));
        });
    }

    private static void addVariables(final Map<Key, Setting> found, final Map<String, String> environment) {
        environment.forEach((variable, value) -> {
            if (variable.startsWith(VARIABLE_PREFIX)
                    && !OTHER_VARIABLES.contains(variable)
                    && !isOfRemovedKey(variable)
                    && !SERVICE_LINK.matcher(variable + "=" + value).matches()) {
                final Key key = Stream.of(Key.values())
                        .filter(known -> known.variable().equals(variable))
                        .findFirst()
                        .orElseThrow(() -> unknownVariable(variable));
                found.put(key, new Setting(rawValue(key, value), "environment " + variable));
            }
        });
    }

    private static boolean isOfRemovedKey(final String variable) {
        return REMOVED_KEYS.stream()
                .anyMatch(path -> variable.equalsIgnoreCase(VARIABLE_PREFIX + path.replaceAll("[.-]", "_")));
    }

    private static void addPaths(
            final Map<Key, Setting> found,
            final Map<String, String> byPath,
            final String shownPrefix,
            final String source) {
        byPath.forEach((name, value) -> {
            final String path = name.startsWith(SYSTEM_PREFIX) ? name.substring(SYSTEM_PREFIX.length()) : name;
            final Key key = Key.ofPath(path).orElseThrow(() -> unknown(path, shownPrefix + path));
            found.put(key, new Setting(rawValue(key, value), source));
        });
    }

    private static ToolException unknown(final String path, final String where) {
        return new ToolException(where + ": there is no key '" + path + "'; the nearest one is '"
                + NearestName.of(path, Key.paths()) + "'");
    }

    private static ToolException unknownVariable(final String variable) {
        final List<String> known = Stream.of(Key.values()).map(Key::variable).toList();
        return new ToolException("environment: the variable " + variable + " matches no setting; the nearest one is "
                + NearestName.of(variable, known));
    }

    /**
     * Normalises a raw value, splitting it if the key is a list. A malformed list is kept as text, so that the error is
     * reported only when the setting is used.
     */
    private static Object rawValue(final Key key, final String text) {
        try {
            return key.kind() == Key.Kind.LIST ? UserInput.list(text) : UserInput.value(text);
        } catch (final IllegalArgumentException notAList) {
            return text;
        }
    }

    private static Object rawValue(final Key key, final ConfigValue value) {
        // Keep the literal text and do not parse numbers: a rack may be called 007.
        return value.unwrapped() instanceof List<?> list
                ? list.stream().map(String::valueOf).map(UserInput::value).toList()
                : rawValue(key, value.atKey(VALUE).getString(VALUE));
    }

    private static Map<String, String> systemProperties() {
        final Map<String, String> ours = new LinkedHashMap<>();
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith(SYSTEM_PREFIX))
                .sorted()
                .forEach(name -> ours.put(name, System.getProperty(name)));
        return ours;
    }
}
