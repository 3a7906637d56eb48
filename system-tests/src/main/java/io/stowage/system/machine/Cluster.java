package io.stowage.system.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The machines of a run, and the installation of a cluster on them. All files are in a tmpfs that ends with the mount namespace. */
public final class Cluster {
    /** The mount point of the tmpfs. It hides the host's {@code /run}, and with it any name service cache. */
    private static final Path SCRATCH = Path.of("/run");

    private final Path launcher;
    private final List<String> settings;
    private final Network network;
    private final NameServer nameServer;
    private final List<Machine> machines = new ArrayList<>();
    private final Path files = SCRATCH.resolve("files");
    private final Path previous = SCRATCH.resolve("previous");

    public Cluster(
            final int size,
            final Path launcher,
            final List<String> settings,
            final Path output,
            final Timeline timeline)
            throws Exception {
        this.launcher = launcher;
        this.settings = settings;
        // /etc/resolv.conf may be a link into /run, whose target must exist to be mounted over.
        Shell.run("""
                resolver=$(readlink -m /etc/resolv.conf)
                mount -t tmpfs shm /dev/shm
                mount -t tmpfs --make-shared scratch $1
                case $resolver in $1/*) install -D /dev/null "$resolver" ;; esac
                """, SCRATCH);
        network = new Network(SCRATCH, size);
        nameServer = new NameServer(SCRATCH, network);
        for (final int id : network.members()) {
            machines.add(new Machine(id, SCRATCH.resolve("machine-" + id), network, launcher, output, timeline));
        }
    }

    public Network network() {
        return network;
    }

    public NameServer nameServer() {
        return nameServer;
    }

    public List<Machine> machines() {
        return machines;
    }

    /** Returns how many members may fail. */
    public int minority() {
        return machines.size() / 2;
    }

    /** Runs a command of the build under test, and returns its output. Throws if it fails. */
    public String stowage(final String arguments) {
        return Shell.run("cd $1; \"$2\" $3", SCRATCH, launcher, arguments);
    }

    /** Returns the directory with the secret and certificates of a client role. */
    public Path clientFiles(final String role) {
        return files.resolve("clients").resolve(role);
    }

    /** Returns the directory that {@code stowage init} wrote for a member. */
    public Path initialFiles(final Machine machine) {
        return files.resolve("member-" + machine.id());
    }

    /** Returns the machine's data directory from the {@linkplain #retire retired} cluster. */
    public Path foreignDirectory(final Machine machine) {
        return previous.resolve("member-" + machine.id());
    }

    public void startNew() {
        Shell.run("rm -rf $2; \"$1\" init --dir $2 --tls --members $3", launcher, files, network.memberList());
        for (final Machine machine : machines) {
            // The workload also has Aeron clients.
            Shell.append(
                    initialFiles(machine).resolve("stowage.conf"),
                    "session.remote-without-tls = true\n" + String.join("\n", settings) + "\n");
        }
        start(files);
    }

    /**
     * Runs {@code stowage cluster restore} on a copy of a member's data, and starts the restored cluster, which keeps the
     * UUID and state. The members must be {@linkplain #stop stopped}.
     */
    public void startRestored(final Path backup) {
        final Path restored = SCRATCH.resolve("restored");
        Shell.run(
                "rm -rf $4; \"$1\" cluster restore --from $2 --certificates $3 --dir $4 --members $5",
                launcher,
                backup,
                files,
                restored,
                network.memberList());
        // A restore gives the members new secrets, which their replacements need.
        for (final Machine machine : machines) {
            Shell.run("cp $1/member-$2/secrets $3", restored, machine.id(), initialFiles(machine));
        }
        start(restored);
    }

    /**
     * Stops the cluster, and saves its data directories so that a later fault can boot a member from another cluster's
     * data.
     */
    public void retire() {
        stop();
        copyData(previous);
    }

    /** Returns a copy of a stopped member's data directory, which replaces the previous such copy. */
    public Path saveData(final Machine machine) {
        final Path saved = SCRATCH.resolve("saved");
        Shell.run("rm -rf $1", saved);
        machine.copyData(saved);
        return saved.resolve("member-" + machine.id());
    }

    public void copyData(final Path directory) {
        machines.forEach(machine -> machine.copyData(directory));
    }

    public void stop() {
        machines.forEach(machine -> machine.supervisor().kill());
    }

    private void start(final Path directories) {
        for (final Machine machine : machines) {
            machine.reinstall(directories.resolve("member-" + machine.id())).run();
            machine.takeLostWrites();
            machine.supervisor().forgetCauses();
            machine.supervisor().release();
        }
    }
}
