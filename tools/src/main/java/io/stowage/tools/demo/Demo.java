package io.stowage.tools.demo;

import io.stowage.common.config.Settings;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Limits;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Logs;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.settings.AdminEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code stowage demo}: runs simulated chunks and extent managers against an embedded server, and checks the server's
 * accounting against their actual usage.
 */
@Command(
        name = "demo",
        description =
                "Run a generated fleet of real clients against a temporary server: chunks send keepalives, and extent"
                        + " managers allocate, report and free. Checks the server's accounting during and after the run, then stops"
                        + " the server and replays its journal. Exits with 1 on any mismatch.")
public final class Demo implements Callable<Integer> {
    private static final int CHUNKS_MIN = 3;
    private static final int CHUNKS_MAX = 2_000;
    private static final int EMS_MAX = Math.min(64, Limits.defaults().extentManagers());

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of the run. Default: 10.")
    private double seconds = 10;

    @Option(names = "--chunks", paramLabel = "N", description = "Chunks, 3 to 2000. Default: 60.")
    private int chunks = 60;

    @Option(names = "--ems", paramLabel = "N", description = "Extent managers, 1 to 64. Default: 4.")
    private int ems = 4;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed. Default: 1.")
    private long seed = 1;

    @Option(names = "--keep", paramLabel = "DIR", description = "Use this directory, which must be empty, and keep it.")
    private @Nullable Path keep;

    @Option(
            names = "--incident",
            description = "Instead, write the journal of a simulated night with an incident, to try the journal tools"
                    + " on. It goes into a new temporary directory, unless you name one with --keep.")
    private boolean incident;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public Demo() {}

    @Override
    public Integer call() {
        check();
        final Terminal terminal = Invocation.of(spec).terminal();
        if (incident) {
            writeIncident(terminal);
            return ExitCode.OK;
        }
        if (Invocation.of(spec).verbose()) {
            Logs.toStandardError();
        }
        final Progress progress = new Progress(terminal);
        final Path directory = directory();
        final DemoReport report;
        // Ctrl-C ends the workload early, but the comparison and the replay still run.
        try (Running running = Running.until(null, spec.commandLine())) {
            report = run(directory, progress, running);
            terminal.line(json ? Json.line(report.json()) : report.text());
            terminal.flush();
        }
        if (!report.isGood() && json && !report.difference().isEmpty()) {
            terminal.error("stowage: " + report.difference());
        }
        return report.isGood() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void writeIncident(final Terminal terminal) {
        final Path directory = directory();
        final long commands = SampleIncident.write(directory);
        final Path named = keep == null ? directory : keep;
        terminal.line(
                json
                        ? Json.line(Json.with("directory", named).with("commands", commands))
                        : "Wrote a night of " + Text.count(commands, "command") + " to " + named
                                + ". Start with 'stowage journal timeline'; see docs/operating/investigate.md.");
        terminal.flush();
    }

    private DemoReport run(final Path directory, final Progress progress, final Running running) {
        try {
            final Settings settings = Settings.load(null, Invocation.of(spec).overrides());
            return new DemoRun(
                            directory,
                            AdminEndpoint.of(settings, ""),
                            chunks,
                            ems,
                            seconds,
                            seed,
                            progress,
                            running::shouldContinue)
                    .run();
        } finally {
            progress.clear();
            if (keep == null) {
                IoUtil.delete(directory.toFile(), true);
            }
        }
    }

    private void check() {
        for (final String option : List.of("--seconds", "--chunks", "--ems", "--seed")) {
            if (incident && spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ParameterException(
                        spec.commandLine(), "--incident is always the same, and takes no " + option);
            }
        }
        if (!(seconds > 0)) {
            throw new ParameterException(spec.commandLine(), "--seconds must be above 0, not " + seconds);
        }
        if (chunks < CHUNKS_MIN || chunks > CHUNKS_MAX) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--chunks must be between " + CHUNKS_MIN + " and " + CHUNKS_MAX + ", not " + chunks);
        }
        if (ems < 1 || ems > EMS_MAX) {
            throw new ParameterException(spec.commandLine(), "--ems must be between 1 and " + EMS_MAX + ", not " + ems);
        }
    }

    private Path directory() {
        try {
            if (keep == null) {
                return Files.createTempDirectory("stowage-demo-");
            }
            Files.createDirectories(keep);
            try (var entries = Files.list(keep)) {
                if (entries.findAny().isPresent()) {
                    throw new ToolException(keep + " is not empty; name an empty or a new directory");
                }
            }
            return keep.toRealPath();
        } catch (final IOException e) {
            throw new ToolException("no directory for the demo: " + e + "; name one with --keep", e);
        }
    }
}
