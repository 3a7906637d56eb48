package io.stowage.tools.serve;

import io.stowage.codecs.ConfigKey;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Setting;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.config.Key;
import io.stowage.server.host.MemoryDirectory;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Logs;
import io.stowage.tools.cli.ProcessOutput;
import io.stowage.tools.cli.ReadinessReporter;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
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
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code stowage serve}: runs a standalone server or a cluster member until it is stopped. */
@Command(
        name = "serve",
        description = {
            "Run a server until Ctrl-C. Logs to standard error.",
            "If cluster.members is set, the server runs as a member of that cluster."
        })
public final class Serve implements Runnable {
    /** How often to check whether the server has stopped on its own. */
    private static final long WATCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ServerOptions options = new ServerOptions();

    @Mixin
    private TrialOption trial = new TrialOption();

    @Option(
            names = "--afresh",
            paramLabel = "EM",
            split = ",",
            description = {
                "Restart a cluster whose state is lost, in an empty directory. Takes the ids of its extent managers.",
                "Nothing is placed until each has reported or is removed. Needs the cluster's UUID (stowage init --cluster).",
                "Settings and pools must be recreated: see docs/operating/backup.md."
            })
    private int[] afresh = {};

    @Option(
            names = "--member",
            paramLabel = "N",
            description = "Member number of this server. Default: cluster.member in the configuration.")
    private @Nullable Integer member;

    @Option(
            names = "--config-dir",
            paramLabel = "DIR",
            description = "Directory with the configuration, secrets and certificates, which may be read-only. The data"
                    + " directory gets links to them.")
    private @Nullable Path configurationDirectory;

    public Serve() {}

    @Override
    public void run() {
        Logs.toStandardError();
        ProcessOutput.start();
        final Terminal terminal = Invocation.of(spec).terminal();
        if (configurationDirectory != null) {
            ConfigurationLinks.create(configurationDirectory, options.directory());
        }
        final Settings settings = trial.over(options.settings());
        final Path directory = options.directory().create();
        final StartRecord record =
                new StartRecord(configurationDirectory, directory, settings.string(Key.SERVER_CLUSTER_ID));
        MemoryDirectory.refuseIfNew(directory, settings.isTrue(Key.TRIAL_ENABLED));
        if (!settings.string(Key.CLUSTER_MEMBERS).isEmpty()) {
            serveAsMember(settings, directory, record);
            return;
        }
        if (member != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--member needs cluster.members in the configuration; 'stowage init --members' writes it");
        }
        if (afresh.length == 0) {
            record.requireState();
        }
        try (Running running = options.running();
                StartupLock startup = StartupLock.acquire(directory);
                ReadinessReporter readiness = ReadinessReporter.start();
                ExitDeadline deadline = ExitDeadline.start("server", terminal);
                ServerAccess access = options.access(settings, directory);
                StandaloneServer server = access.launch(ServerSettings.context(settings, directory)
                        .startAfresh(afresh)
                        .errorHandler(deadline))) {
            if (afresh.length > 0) {
                terminal.error(defaultsWarning());
            }
            record.write(server.clusterId());
            startup.release();
            terminal.line(readyMessage(server));
            terminal.flush();
            while (running.shouldContinue() && server.isRunning()) {
                readiness.report(server.notReadyReason());
                running.sleep(WATCH_INTERVAL_NS);
            }
            throwIfFailed(server);
        }
    }

    private static String defaultsWarning() {
        return "warning: the cluster's settings, pools and licence are lost with its state; EXTENT_BYTES, for one, is "
                + ClusterSetting.text(ConfigKey.EXTENT_BYTES, Setting.EXTENT_BYTES.defaultValue())
                + " again. Set them before the extent managers start: 'stowage config set', 'stowage pool create';"
                + " 'stowage export' reads them from any copy of the old directory (docs/operating/backup.md)";
    }

    private void serveAsMember(final Settings settings, final Path directory, final StartRecord record) {
        if (afresh.length > 0) {
            throw new ParameterException(spec.commandLine(), "--afresh applies only to a standalone server");
        }
        final Terminal terminal = Invocation.of(spec).terminal();
        try (Running running = options.running();
                StartupLock startup = StartupLock.acquire(directory);
                ReadinessReporter readiness = ReadinessReporter.start();
                ExitDeadline deadline = ExitDeadline.start("member", terminal);
                ServerAccess access = options.access(settings, directory);
                ClusterMember server = access.launch(ServerSettings.memberContext(settings, directory, member)
                        .hasServedBefore(record.exists())
                        .errorHandler(deadline))) {
            terminal.line("member " + server.memberId() + " of cluster "
                    + server.context().clusterId() + " from " + directory + " on UDP "
                    + server.context().members().member(server.memberId()).ingress());
            terminal.flush();
            while (running.shouldContinue() && server.isRunning()) {
                if (!server.isStarting()) {
                    startup.release();
                }
                if (server.notReadyReason().isEmpty()) {
                    record.write(server.context().clusterId());
                }
                readiness.report(server.notReadyReason());
                running.sleep(WATCH_INTERVAL_NS);
            }
            final Throwable failure = server.failure();
            if (failure != null) {
                throw new ToolException("the member stopped: " + failure.getMessage(), failure);
            }
            final String movedTo = server.movedTo();
            if (movedTo != null) {
                readiness.endStartup();
                terminal.line("the member list moved member " + server.memberId() + " to " + movedTo
                        + ", so it stops here; on the new host, run: stowage cluster replace-member "
                        + server.memberId());
            }
        }
    }

    /** Returns the line that is printed when the server is ready. */
    public static String readyMessage(final StandaloneServer server) {
        return "serving cluster " + server.clusterId() + " from "
                + server.context().directory() + " on shared memory"
                + (server.endpoint() == null ? "" : " and UDP " + server.endpoint());
    }

    /**
     * Checks that the server has not failed.
     *
     * @throws ToolException with the cause, if it has.
     */
    public static void throwIfFailed(final StandaloneServer server) {
        final Throwable failure = server.failure();
        if (failure != null) {
            throw new ToolException("the server stopped: " + failure.getMessage(), failure);
        }
    }
}
