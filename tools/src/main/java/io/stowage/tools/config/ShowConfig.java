package io.stowage.tools.config;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.Json;
import io.stowage.server.config.Key;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.ListOptions;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.cli.OutputOptions;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.connect.PastOptions;
import io.stowage.tools.connect.PastState;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code stowage config show}: lists the cluster settings, or this machine's process settings with the source of each
 * value.
 */
@Command(
        name = "show",
        description = {
            "Show the cluster settings, which are stored in the log, and the pools that override them.",
            "With --pool, show the values that apply to that pool, and where each comes from."
        })
final class ShowConfig implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private PastOptions at = new PastOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private ListOptions chosen = new ListOptions();

    @Option(
            names = "--effective",
            description =
                    "Show this machine's process settings instead, with the source of each value. Needs no server.")
    private boolean effective;

    @Override
    public void run() {
        if (effective && at.isGiven()) {
            throw new ParameterException(
                    spec.commandLine(), "the journal does not hold process settings; leave out --effective or --at");
        }
        final String pool = chosen.takePool();
        if (effective && pool != null) {
            throw new ParameterException(
                    spec.commandLine(), "pools have no process settings; leave out --effective or --pool");
        }
        if (at.isGiven()) {
            try (PastState state = at.open(connect)) {
                output.showOnce(chosen.apply(SettingListings.of(state.queries(), pool)));
            }
            return;
        }
        if (effective) {
            output.show(() -> chosen.apply(settings()), () -> {});
            return;
        }
        try (ServerConnection connection = connect.open();
                BlockingOperator operator = connect.operator(connection)) {
            output.show(() -> chosen.apply(SettingListings.of(operator, pool)), operator::poll);
        }
    }

    private Listing<Key> settings() {
        final Settings settings = Settings.load(
                connect.directory().configurationFile(connect.directory().ofServerOrMember()),
                Invocation.of(spec).overrides());
        settings.warnings().forEach(warning -> Invocation.of(spec).terminal().error("warning: " + warning));
        return new Listing<>(
                List.of(Key.values()),
                key -> Json.object(
                        "key", key.path(), "value", settings.effectiveText(key), "source", settings.source(key)),
                List.of(
                        Column.word("KEY", Key::path),
                        Column.word(
                                "VALUE",
                                key -> settings.effectiveText(key).isEmpty() ? "-" : settings.effectiveText(key)),
                        Column.word("SOURCE", settings::source)),
                "");
    }
}
