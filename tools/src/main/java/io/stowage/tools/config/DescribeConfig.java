package io.stowage.tools.config;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.OverrideRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.status.Rows;
import io.stowage.common.text.Json;
import io.stowage.common.text.Quantity;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Setting;
import io.stowage.server.config.Key;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.connect.PastOptions;
import io.stowage.tools.connect.PastState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code stowage config describe}: shows the meaning, format, default and current value of one cluster or process
 * setting.
 */
@Command(
        name = "describe",
        description = {
            "Show a setting's description, format, default, current value and source.",
            "Accepts cluster settings, such as HIGH_WATER_PPM, and process settings, such as server.endpoint."
        })
final class DescribeConfig implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "KEY",
            completionCandidates = ConfigKeys.All.class,
            description = "Key, as 'config show' or 'config show --effective' lists it.")
    private String name = "";

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private PastOptions at = new PastOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public void run() {
        final Optional<ConfigKey> ofCluster = ConfigKeys.ofCluster(name);
        final Optional<Key> ofFile = ConfigKeys.ofFile(name);
        if (ofCluster.isPresent()) {
            describe(ofCluster.get());
        } else if (ofFile.isPresent() && at.isGiven()) {
            throw new ParameterException(
                    spec.commandLine(),
                    name + " is a process setting, which the journal does not hold; leave out --at");
        } else if (ofFile.isPresent()) {
            describe(ofFile.get());
        } else {
            throw new ParameterException(
                    spec.commandLine(), ConfigKeys.unknown(name).getMessage());
        }
    }

    private void describe(final ConfigKey key) {
        final Setting setting = ConfigKeys.setting(key);
        String why = "";
        @Nullable ConfigRow row = null;
        List<OverrideRow> overrides = List.of();
        if (at.isGiven()) {
            try (PastState state = at.open(connect)) {
                row = row(state.queries(), key);
                overrides = state.queries().poolSettings().overridesOf(key);
            }
        } else {
            try (ServerConnection connection = connect.open();
                    BlockingOperator operator = connect.operator(connection)) {
                overrides = operator.poolSettings().overridesOf(key);
                row = row(operator, key);
            } catch (final ToolException | StowageException unreachable) {
                why = String.valueOf(unreachable.getMessage());
            }
        }
        final @Nullable Long value = row == null ? null : row.value();
        final String now = row == null
                ? "not known: " + why
                : ClusterSetting.text(row) + (row.changed() ? " (changed)" : " (the default)");
        final String poolOption = setting.isPerPool() ? " [--pool POOL]" : "";
        show(
                Json.object(
                        "key", key,
                        "of", "cluster",
                        "meaning", ConfigKeys.meaning(key),
                        "form", ClusterSetting.form(key),
                        "value", value,
                        "default", setting.defaultValue(),
                        "minimum", setting.minimum(),
                        "maximum", setting.maximum(),
                        "perPool", setting.isPerPool(),
                        "overrides", value == null ? null : Rows.overrides(overrides)),
                List.of(
                        key
                                + (setting.isPerPool()
                                        ? ", a cluster setting that a pool can override"
                                        : ", a setting of the whole cluster"),
                        "meaning   " + ConfigKeys.meaning(key),
                        "value     " + now
                                + (overrides.isEmpty() ? "" : "\noverrides " + SettingListings.text(overrides)),
                        "default   " + ClusterSetting.text(key, setting.defaultValue()),
                        "range     " + ClusterSetting.text(key, setting.minimum()) + " to "
                                + ClusterSetting.text(key, setting.maximum()),
                        "format    " + ClusterSetting.form(key),
                        "change    stowage config set " + key + " VALUE" + poolOption,
                        "reset     stowage config reset " + key + poolOption));
    }

    /** Returns a setting, and throws if the server does not have that setting. */
    private static ConfigRow row(final BlockingQueries state, final ConfigKey key) {
        return state.config().stream()
                .filter(row -> row.key() == key)
                .findFirst()
                .orElseThrow(() -> new ToolException("this server has no such setting"));
    }

    private void describe(final Key key) {
        final Settings settings = Settings.load(
                connect.directory().configurationFile(connect.directory().ofServerOrMember()),
                Invocation.of(spec).overrides());
        final String value = settings.effectiveText(key);
        final String unset = key.defaultText().isEmpty() ? "empty" : key.defaultText();
        final List<String> lines = new ArrayList<>(List.of(
                key.path() + ", a key of the configuration file",
                "meaning   " + key.meaning(),
                "value     " + (value.isEmpty() ? "empty" : value) + " (" + settings.source(key) + ')',
                "default   " + unset,
                "format    " + form(key),
                "change    " + key.path() + " = ... in stowage.conf, " + key.variable() + " in the environment, or -D "
                        + key.path() + "=..."));
        if (settings.isSet(key)) {
            lines.add("reset     remove it from: " + settings.source(key));
        }
        show(
                Json.object(
                        "key", key.path(),
                        "of", "file",
                        "meaning", key.meaning(),
                        "form", form(key),
                        "value", value,
                        "default", key.defaultText(),
                        "source", settings.source(key),
                        "variable", key.variable()),
                lines);
    }

    private static String form(final Key key) {
        return switch (key.kind()) {
            case COUNT -> Quantity.COUNT.form();
            case SIZE -> Quantity.SIZE.form();
            case DURATION -> Quantity.TIME.form();
            case TRUTH -> "true or false";
            case LIST -> "a comma-separated list";
            case TEXT -> "a text";
        };
    }

    private void show(final Map<String, @Nullable Object> object, final List<String> lines) {
        final Terminal terminal = Invocation.of(spec).terminal();
        terminal.line(json ? Json.line(object) : String.join("\n", lines));
    }
}
