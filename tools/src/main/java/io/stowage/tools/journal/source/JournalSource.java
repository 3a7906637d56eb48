package io.stowage.tools.journal.source;

import io.stowage.common.config.Settings;
import io.stowage.common.journal.JournalDirectory;
import io.stowage.engine.Limits;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.settings.ServerSettings;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The journal that a command reads, and how much its server holds. A mixin. */
public final class JournalSource {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "DIR", description = "Data directory of the server.")
    private Path directory = Path.of("");

    /** Made by picocli. */
    public JournalSource() {}

    /** The data directory. */
    public Path directory() {
        return JournalDirectory.require(directory);
    }

    /**
     * The configuration that its server runs with, as far as it is known here.
     *
     * @return settings of its file, the environment and the command line.
     */
    public Settings settings() {
        return JournalDirectory.settings(directory(), Invocation.of(spec).overrides());
    }

    /** That configuration with some keys changed. */
    public Settings settings(final Map<String, String> changes) {
        final Map<String, String> all = new LinkedHashMap<>(Invocation.of(spec).overrides());
        all.putAll(changes);
        return JournalDirectory.settings(directory(), all);
    }

    /** How much its server's engine holds: another limit would have refused other commands. */
    public Limits limits() {
        return ServerSettings.limits(settings());
    }

    /** The journal of a data directory, with the limits that its own configuration tells. */
    public Member member(final Path home) {
        JournalDirectory.require(home);
        return new Member(
                home,
                ServerSettings.limits(
                        JournalDirectory.settings(home, Invocation.of(spec).overrides())));
    }

    /**
     * A journal, and how much the engine that wrote it holds.
     *
     * @param directory of the server.
     * @param limits    of its engine.
     */
    public record Member(Path directory, Limits limits) {}

    /** Who to speak to. */
    public Terminal terminal() {
        return Invocation.of(spec).terminal();
    }
}
