package io.stowage.tools.baseline;

import io.aeron.driver.ThreadingMode;
import io.stowage.codecs.ConfigKey;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Setting;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.config.SyncLevel;
import io.stowage.tools.settings.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Describes what configuration files and environment variables rely on: the keys, their accepted values, and the
 * meaning of each value notation.
 */
final class ConfigurationFacts {
    /** The keys whose value is an enum constant. Add every new key of that kind here. */
    private static final Map<Key, Enum<?>[]> CHOICES = Map.of(
            Key.SERVER_IDLE, IdleStrategyKind.values(),
            Key.MEDIA_THREADING, ThreadingMode.values(),
            Key.JOURNAL_SYNC, SyncLevel.values());

    /** Sample notations for each kind of value. Their parsed values must never change. */
    private static final Map<Key.Kind, List<String>> NOTATIONS = Map.of(
            Key.Kind.COUNT, List.of("50000"),
            Key.Kind.SIZE, List.of("65536", "64KiB", "256MiB", "1 GiB", "2GB"),
            Key.Kind.DURATION, List.of("100", "100ms", "15s", "5m", "5 minutes", "2h", "7d"),
            Key.Kind.TRUTH, List.of("true", "false", "yes", "no", "on", "off"),
            Key.Kind.LIST, List.of("a,b", "[a, b]", "[\"a\", \"b\"]"));

    private static final List<String> CLUSTER_NOTATIONS =
            List.of("50000", "64KiB", "256MiB", "1 GiB", "0.5%", "5%", "100ms", "15s", "5min");

    private final InterfaceFacts facts = new InterfaceFacts();

    private ConfigurationFacts() {}

    static InterfaceFacts ofCurrentCode() {
        final ConfigurationFacts all = new ConfigurationFacts();
        for (final Key key : Key.values()) {
            all.facts.add("key " + key.path(), key.kind().name().toLowerCase(Locale.ROOT));
            all.facts.add("variable " + key.variable(), "key " + key.path());
        }
        CHOICES.forEach(all::addChoices);
        NOTATIONS.forEach(all::addNotations);
        for (final Setting setting : Setting.values()) {
            all.add(setting);
        }
        return all.facts;
    }

    private void addChoices(final Key key, final Enum<?>... values) {
        for (final Enum<?> value : values) {
            final String word = value.name().toLowerCase(Locale.ROOT);
            try {
                ServerSettings.context(load(key, word), Path.of("unused"));
                facts.add("value " + key.path() + " = " + word);
            } catch (final ToolException refused) {
                // The configuration does not accept this constant, so there is nothing to record.
            }
        }
    }

    private void addNotations(final Key.Kind kind, final List<String> texts) {
        final Key key = Stream.of(Key.values())
                .filter(one -> one.kind() == kind)
                .findFirst()
                .orElseThrow();
        for (final String text : texts) {
            final Settings settings = load(key, text);
            facts.add(
                    "a " + kind.name().toLowerCase(Locale.ROOT) + " written " + text,
                    switch (kind) {
                        case TEXT -> settings.string(key);
                        case COUNT -> Integer.toString(settings.count(key));
                        case SIZE -> settings.bytes(key) + " bytes";
                        case DURATION -> settings.nanos(key) + " ns";
                        case TRUTH -> Boolean.toString(settings.isTrue(key));
                        case LIST -> String.join(" and ", settings.list(key));
                    });
        }
    }

    private static Settings load(final Key key, final String text) {
        return Settings.load(null, Map.of(key.path(), text));
    }

    private void add(final Setting setting) {
        final ConfigKey key = setting.key();
        final String name = "cluster setting " + key;
        facts.addRange(name, setting.minimum(), setting.maximum());
        for (final String text : CLUSTER_NOTATIONS) {
            try {
                facts.add(name + " written " + text, Long.toString(ClusterSetting.value(key, text)));
            } catch (final IllegalArgumentException refused) {
                // This notation does not apply to this setting.
            }
        }
        for (long value = setting.minimum(); value <= Math.min(setting.maximum(), 8); value++) {
            final String word = ClusterSetting.text(key, value);
            if (word.matches("[A-Z_]+")) {
                facts.add(name + " written " + word, Long.toString(value));
            }
        }
    }
}
