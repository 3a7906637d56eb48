package io.stowage.tools.up;

import io.stowage.agent.ChunkAgent;
import io.stowage.agent.NodeAgent;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.admin.AdminLogin;
import io.stowage.server.config.Key;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.agent.AgentOptions;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Logs;
import io.stowage.tools.cli.ProcessOutput;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.serve.Serve;
import io.stowage.tools.serve.ServerAccess;
import io.stowage.tools.serve.ServerOptions;
import io.stowage.tools.settings.ServerSettings;
import io.stowage.tools.settings.StartupLock;
import io.stowage.tools.settings.TrialOption;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code stowage up}: runs a server and this machine's agent in one process, with a live view, until it is stopped. */
@Command(
        name = "up",
        description =
                "Run a server and an agent in one process until Ctrl-C, with this machine's disks as chunks and a live"
                        + " view. Start here on a new machine.",
        footer = {
            "",
            "A fresh cluster of one node gets MIN_SPREAD = CHUNK, so that replicas may share the node. That ends when three nodes have joined.",
            "If its chunks are small, it also gets smaller extents (EXTENT_BYTES)."
        })
public final class Up implements Runnable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final String LOG = "stowage.log";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ServerOptions serverOptions = new ServerOptions();

    @Mixin
    private AgentOptions agentOptions = new AgentOptions();

    @Option(names = "--no-view", description = "Print only startup and shutdown messages, without the live view.")
    private boolean noView;

    public Up() {}

    @Override
    public void run() {
        final Terminal terminal = Invocation.of(spec).terminal();
        final Settings settings = TrialOption.enabled(serverOptions.settings());
        final Path directory = serverOptions.directory().create();
        try (Running running = serverOptions.running();
                StartupLock startup = StartupLock.acquire(directory);
                ServerAccess access = serverOptions.access(settings, directory)) {
            Logs.toFile(directory.resolve(LOG));
            ProcessOutput.start();
            terminal.line("Starting on " + directory + " (log: " + LOG + " there)");
            terminal.flush();
            final StandaloneServer server = access.launch(ServerSettings.context(settings, directory));
            try (server;
                    ServerConnection connection = ServerConnection.of(server, TIMEOUT_NS);
                    BlockingOperator operator = connection.operator()) {
                terminal.line(Serve.readyMessage(server));
                final FirstStart firstStart = new FirstStart(operator, terminal);
                firstStart.allowOneNode();
                try (NodeAgent agent = agentOptions.start(settings, directory, connection)) {
                    awaitChunks(running, operator, agent, server);
                    // False if stopped before the chunks were accepted, in which case their sizes are unknown.
                    if (agent.isSettled()) {
                        firstStart.sizeExtents(agent);
                        startup.release();
                        welcome(terminal, agent, clientOptions(directory), adminAddress(server));
                        serve(terminal, running, operator, agent, server);
                    }
                }
            }
            final var summary = server.summary();
            terminal.line("Stopped cleanly" + (summary == null ? "" : " at position " + Text.count(summary.position()))
                    + "; the journal in " + directory + " keeps everything");
            terminal.flush();
        }
    }

    private void serve(
            final Terminal terminal,
            final Running running,
            final BlockingOperator operator,
            final NodeAgent agent,
            final StandaloneServer server) {
        final LiveView view = new LiveView(terminal, operator, agent, server);
        while (running.shouldContinue()) {
            Serve.throwIfFailed(server);
            running.idle(agent.poll() + operator.poll());
            if (!noView) {
                try {
                    view.showIfDue(running.elapsedSeconds());
                } catch (final StowageException unanswered) {
                    Serve.throwIfFailed(server);
                    throw unanswered;
                }
            }
        }
    }

    private static void awaitChunks(
            final Running running,
            final BlockingOperator operator,
            final NodeAgent agent,
            final StandaloneServer server) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (running.shouldContinue() && !agent.isSettled()) {
            running.idle(agent.poll() + operator.poll());
            Serve.throwIfFailed(server);
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new ToolException("the chunks of this machine were not accepted within "
                        + TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NS) + " s ("
                        + agent.chunks().getFirst().problem() + "); see " + LOG + " in the data directory");
            }
        }
    }

    private static @Nullable String adminAddress(final StandaloneServer server) {
        final String url = server.adminUrl();
        return url != null && server.context().needsAdminLogin()
                ? AdminLogin.includedIn(url, server.context().sessions().secrets())
                : url;
    }

    /** Returns the options with which another command finds this server, each with a leading space. */
    private String clientOptions(final Path directory) {
        final String key = Key.MEDIA_AERON_DIRECTORY.path();
        final String driver = Invocation.of(spec).overrides().get(key);
        return (directory.equals(Path.of(System.getProperty("user.home"), ".stowage")) ? "" : " --dir " + directory)
                + (driver == null ? "" : " -D " + key + '=' + driver);
    }

    private static void welcome(
            final Terminal terminal, final NodeAgent agent, final String dir, final @Nullable String adminUrl) {
        terminal.line("Node " + agent.dataIp() + " with " + agent.chunks().size() + " chunks:");
        for (final ChunkAgent chunk : agent.chunks()) {
            terminal.line("  chunk " + chunk.chunk() + "  port " + chunk.site().port() + "  "
                    + Text.bytes(chunk.site().capacityBytes()) + "  "
                    + chunk.site().directory() + "  ("
                    + chunk.fileSystemName() + ")"
                    + (chunk.spaceNote().isEmpty() ? "" : "  " + chunk.spaceNote())
                    + (chunk.spaceWarning().isEmpty() ? "" : "  " + chunk.spaceWarning())
                    + (chunk.problem().isEmpty() ? "" : "  " + chunk.problem()));
        }
        terminal.line("Allocate from another shell: stowage alloc --replicas 3 --thick --count 10" + dir);
        terminal.line("Look at it:                  stowage status" + dir + "    Ctrl-C here ends it.");
        if (adminUrl != null) {
            terminal.line("Console in a browser:        " + adminUrl + '/');
            terminal.line("Metrics for Prometheus:      " + adminUrl + "/metrics");
        }
        terminal.flush();
    }
}
