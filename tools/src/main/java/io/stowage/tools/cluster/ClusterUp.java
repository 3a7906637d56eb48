package io.stowage.tools.cluster;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.files.OwnerOnly;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.settings.MemberFiles;
import io.stowage.tools.settings.StartupLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code stowage cluster up}: runs a trial cluster on this machine, with one process for each member, and restarts
 * members that exit.
 */
@Command(
        name = "up",
        description = {
            "Run a trial cluster on this machine until Ctrl-C.",
            "Each member is a separate process, and is restarted if it is killed."
        })
final class ClusterUp implements Runnable {
    /**
     * Makes idle threads sleep. All members and their clients share one machine, and polling every 100 us would use two
     * of its CPUs. Without encryption, the machine's other users could forge the members' traffic.
     */
    private static final Map<Key, String> SHARED_MACHINE =
            Map.of(Key.SERVER_IDLE, IdleStrategyKind.SLEEP.toString(), Key.CLUSTER_ENCRYPTION, "required");

    private static final int PORT_STEP = 10;
    private static final int MAX_MEMBERS = 5;
    private static final long POLL_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-d", "--dir"},
            paramLabel = "DIR",
            required = true,
            description = "Parent of the members' data directories. Existing data is reused.")
    private @Nullable Path root;

    @Option(names = "--members", paramLabel = "N", description = "How many members: 1, 3 or 5. Default: 3.")
    private int count = 3;

    @Option(
            names = {"-p", "--port"},
            paramLabel = "PORT",
            description = "First port of member 0; the others follow in steps of 10. Default: 5710.")
    private int port = MemberEndpoints.DEFAULT_PORT;

    @Option(names = "--seconds", paramLabel = "N", description = "Stop after this many seconds.")
    private @Nullable Double seconds;

    ClusterUp() {}

    @Override
    public void run() {
        if (count < 1 || count > MAX_MEMBERS || count % 2 == 0) {
            throw new ParameterException(
                    spec.commandLine(), "--members must be 1, 3 or 5, not " + count + ": a majority decides");
        }
        final Path parent = createRoot();
        final List<MemberProcess> processes = new ArrayList<>();
        try (Running running = Running.until(seconds, spec.commandLine());
                StartupLock startup = StartupLock.acquire(parent)) {
            final List<Path> directories = directories(parent);
            try {
                for (int member = 0; member < directories.size(); member++) {
                    processes.add(start(member, directories));
                }
                supervise(running, startup, processes, directories);
                print(Invocation.of(spec).terminal(), "stopping the members");
            } finally {
                // Stop all members together: a remaining member would wait for the others.
                processes.forEach(MemberProcess::terminate);
                CloseHelper.closeAll(processes);
            }
        }
    }

    /** Creates the root directory and returns its real path, because the members resolve symbolic links too. */
    private Path createRoot() {
        final Path directory =
                Objects.requireNonNull(root, "required").toAbsolutePath().normalize();
        try {
            return OwnerOnly.createDirectory(directory).toRealPath();
        } catch (final IOException e) {
            throw new ToolException(
                    "the directory " + directory + " cannot be made (" + FileErrors.describe(e, directory)
                            + "); choose another with --dir, or make its parent writable",
                    e);
        }
    }

    private List<Path> directories(final Path directory) {
        final List<Path> found = MemberFiles.find(directory);
        if (found.isEmpty()) {
            return MemberFiles.write(directory, endpoints(), UUID.randomUUID(), SHARED_MACHINE);
        }
        if (MembersView.isAnyAlive(found)) {
            throw new ToolException(
                    "members of " + directory + " run already; look at them with 'stowage cluster status --dir "
                            + directory + "', stop them first, or choose another directory with --dir");
        }
        if (found.size() != count) {
            throw new ToolException(directory + " has the files of " + found.size() + " members; use --members "
                    + found.size() + ", or choose another directory with --dir");
        }
        return found;
    }

    private MemberEndpoints endpoints() {
        return MemberEndpoints.parse(IntStream.range(0, count)
                .mapToObj(member -> member + "=localhost:" + (port + PORT_STEP * member))
                .collect(Collectors.joining(",")));
    }

    private MemberProcess start(final int member, final List<Path> directories) {
        return MemberProcess.start(
                member, directories.get(member), Invocation.of(spec).overrides());
    }

    private void supervise(
            final Running running,
            final StartupLock startup,
            final List<MemberProcess> processes,
            final List<Path> directories) {
        final Terminal terminal = Invocation.of(spec).terminal();
        print(
                terminal,
                processes.size() + " members start; their logs are " + MemberProcess.LOG
                        + " in the members' directories below "
                        + directories.getFirst().getParent());
        int leader = -1;
        long nextPollNs = System.nanoTime();
        while (running.shouldContinue()) {
            running.idle(0);
            if (System.nanoTime() - nextPollNs >= 0) {
                restartExited(terminal, running, processes, directories);
                leader = printLeaderChange(terminal, leader, processes, directories);
                if (leader >= 0) {
                    startup.release();
                }
                nextPollNs = System.nanoTime() + POLL_INTERVAL_NS;
            }
        }
    }

    private void restartExited(
            final Terminal terminal,
            final Running running,
            final List<MemberProcess> processes,
            final List<Path> directories) {
        for (int member = 0; member < processes.size() && running.shouldContinue(); member++) {
            final MemberProcess process = processes.get(member);
            if (!process.isAlive()) {
                if (process.recordExit()) {
                    final String lastError = process.lastError();
                    print(
                            terminal,
                            "member " + member + " (process " + process.pid() + ") ended with status "
                                    + process.exitStatus() + (lastError.isEmpty() ? "" : ": " + lastError));
                }
                if (process.isRestartDue()) {
                    final MemberProcess restarted = process.restart(
                            directories.get(member), Invocation.of(spec).overrides());
                    processes.set(member, restarted);
                    print(
                            terminal,
                            "member " + member + " is started again as process " + restarted.pid() + "; see "
                                    + directories.get(member).resolve(MemberProcess.LOG));
                }
            }
        }
    }

    private int printLeaderChange(
            final Terminal terminal,
            final int before,
            final List<MemberProcess> processes,
            final List<Path> directories) {
        final MembersView view = MembersView.queryLocal(directories);
        if (view == null || !view.isFromLeader() || view.leader() == before) {
            return before;
        }
        final String process = processes.stream()
                .filter(member -> MemberFiles.isOf(directories.get(member.member()), view.leader()))
                .map(member -> " (process " + member.pid() + ')')
                .findFirst()
                .orElse("");
        print(terminal, "member " + view.leader() + process + " leads");
        if (before < 0) {
            printConnectionHints(terminal, processes, directories);
        }
        return view.leader();
    }

    private void printConnectionHints(
            final Terminal terminal, final List<MemberProcess> processes, final List<Path> directories) {
        final Path configuration = directories.getFirst().resolve(Settings.FILE);
        final String members = Settings.load(configuration, Map.of()).string(Key.CLUSTER_MEMBERS);
        print(
                terminal,
                "processes  "
                        + processes.stream()
                                .map(process -> "member " + process.member() + ": " + process.pid())
                                .collect(Collectors.joining(", ")));
        print(terminal, "try        stowage status --dir " + directories.getFirst());
        print(
                terminal,
                "           stowage cluster status --dir "
                        + directories.getFirst().getParent());
        print(terminal, "clients    cluster:" + members);
    }

    private static void print(final Terminal terminal, final String line) {
        terminal.line(line);
        terminal.flush();
    }
}
