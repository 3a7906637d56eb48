package io.stowage.tools.agent;

import io.stowage.agent.NodeAgent;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.NoAnswerException;
import io.stowage.common.connect.ServerConnection;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Logs;
import io.stowage.tools.cli.ProcessOutput;
import io.stowage.tools.cli.ReadinessReporter;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.TrialOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code stowage agent}: runs a storage node's agent until it is stopped by a signal or a time limit. */
@Command(
        name = "agent",
        description =
                "Run a storage node's agent until Ctrl-C. It registers this machine and its chunks, and sends keepalives"
                        + " with their measurements. SIGHUP rescans the chunk directories. Logs to standard error.")
public final class Agent implements Runnable {
    private static final long RECONNECT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private AgentOptions options = new AgentOptions();

    @Mixin
    private TrialOption trial = new TrialOption();

    @Option(names = "--seconds", paramLabel = "N", description = "Stop after this many seconds.")
    private @Nullable Double seconds;

    public Agent() {}

    @Override
    public void run() {
        Logs.toStandardError();
        ProcessOutput.start();

        connect.directory().create();
        final Path directory = connect.directory().ofServerOrMember();
        final Hangup hangup = Hangup.listen();
        final Settings first = settings(directory);
        try (Running running = Running.until(seconds, spec.commandLine());
                ReadinessReporter readiness = ReadinessReporter.start()) {
            final Settings settings = awaitDirectories(directory, first, hangup, running, readiness);
            if (settings != null) {
                runConnected(directory, settings, hangup, running, readiness);
            }
            // A local server takes its shared memory with it when it stops, so its successor needs a new connection.
            while (running.shouldContinue()) {
                readiness.report("the server to start again");
                try {
                    runConnected(directory, settings(directory), hangup, running, readiness);
                } catch (final NoAnswerException stillStopped) {
                    running.sleep(RECONNECT_INTERVAL_NS);
                }
            }
        }
    }

    /**
     * Waits until the settings define the chunks, so that a new agent does not put them on the system disk unasked.
     * Returns those settings, or null if the agent was stopped before.
     */
    private @Nullable Settings awaitDirectories(
            final Path directory,
            final Settings first,
            final Hangup hangup,
            final Running running,
            final ReadinessReporter readiness) {
        if (options.definesChunks(first) || NodeAgent.hasChunks(directory)) {
            return first;
        }
        final Terminal terminal = Invocation.of(spec).terminal();
        terminal.error("waiting for disks: name them in agent.chunk-directories and reload the agent (SIGHUP), or"
                + " start it with --chunk-dir; with --trial, it chooses directories itself");
        terminal.flush();
        readiness.report("agent.chunk-directories");
        readiness.endStartup();
        while (running.shouldContinue()) {
            final Settings reloaded = hangup.take() ? settings(directory) : first;
            if (options.definesChunks(reloaded)) {
                return reloaded;
            }
            running.sleep(RECONNECT_INTERVAL_NS);
        }
        return null;
    }

    /** Runs the agent until it is stopped, or its connection has lost its media driver. */
    private void runConnected(
            final Path directory,
            final Settings settings,
            final Hangup hangup,
            final Running running,
            final ReadinessReporter readiness) {
        final Terminal terminal = Invocation.of(spec).terminal();
        final Path identity = DataDirectory.file(directory, DataDirectory.AGENT_IDENTITY);
        try (ServerConnection connection = Files.exists(identity) ? connect.openAs(identity) : open(running);
                NodeAgent agent = options.start(settings, directory, connection)) {
            connection.enableIdleBackoff();
            terminal.line("agent of node " + agent.dataIp() + " with "
                    + agent.chunks().size() + " chunks at " + connection.serverName());
            terminal.flush();
            final String awaited = connection.serverName() + " to acknowledge its chunks";
            while (running.shouldContinue() && !connection.hasLostDriver()) {
                readiness.report(agent.isReady() ? "" : awaited);
                if (hangup.take()) {
                    agent.reload(() -> options.over(settings(directory)));
                }
                if (agent.poll() == 0) {
                    running.sleep(agent.pauseNs());
                }
            }
        }
    }

    private ServerConnection open(final Running running) {
        connect.startup().onlyWhile(running::shouldContinue);
        return connect.open();
    }

    private Settings settings(final Path directory) {
        final Settings settings = Settings.load(
                connect.directory().configurationFile(directory),
                Invocation.of(spec).overrides());
        settings.warnings().forEach(warning -> Invocation.of(spec).terminal().error("warning: " + warning));
        return trial.over(settings);
    }
}
