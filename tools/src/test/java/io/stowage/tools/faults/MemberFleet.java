package io.stowage.tools.faults;

import io.stowage.codecs.Role;
import io.stowage.faults.FreePorts;
import io.stowage.faults.LoopFileSystem;
import io.stowage.faults.SmallDisk;
import io.stowage.server.DurableFiles;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.journal.JournalVerifier;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.tools.Program;
import io.stowage.tools.ServerProcess;
import io.stowage.tools.Stowage;
import io.stowage.tools.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Three members of a cluster, each a process of the real command, which may be killed and started again. */
final class MemberFleet implements AutoCloseable {
    static final int MEMBERS = 3;
    /** To which a secure fleet can grow. */
    static final int MOST_MEMBERS = 5;
    /** Twice the default of {@code cluster.election-timeout}, because tests share their processors. */
    static final long ELECTION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int NOBODY = -1;
    /** Longer than a member that stood still needs to find out that its media driver has given it up. */
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long NEARLY_BYTES = 64L << 10;
    private static final int PORTS_APART = 10;
    private static final long LOOK_INTERVAL_MS = 100;
    private static final JsonMapper JSON = new JsonMapper();

    private final Path root;
    private final IntFunction<List<String>> prefixes;
    private final List<String> machineOptions;
    private final List<String> settings;
    private final int firstPort;
    private final IntFunction<String> hosts;
    private String members;
    private final Secrets secrets;
    private final List<@Nullable ServerProcess> processes = new ArrayList<>();
    private final List<Program> programs = new ArrayList<>();
    private @Nullable SmallDisk disk;
    /** Why {@code cluster status} failed when it was asked last; empty: it did not. */
    private String statusFault = "";

    /** On loopback. */
    MemberFleet(final Path root, final String... settings) {
        this(Program.present(), root, settings);
    }

    /** On loopback, begun by some program, with the files that it makes. */
    MemberFleet(final Program program, final Path root, final String... settings) {
        this(program, root, member -> "localhost", member -> List.of(), List.of(), fleet -> {}, settings);
    }

    /** On these hosts, in processes with these options for the machine. */
    MemberFleet(
            final Path root, final List<String> hosts, final List<String> machineOptions, final String... settings) {
        this(Program.present(), root, hosts::get, member -> List.of(), machineOptions, fleet -> {}, settings);
    }

    private MemberFleet(
            final Program program,
            final Path root,
            final IntFunction<String> hosts,
            final IntFunction<List<String>> prefixes,
            final List<String> machineOptions,
            final Consumer<MemberFleet> prepare,
            final String... settings) {
        this(program, root, hosts, prefixes, machineOptions, prepare, false, settings);
    }

    private MemberFleet(
            final Program program,
            final Path root,
            final IntFunction<String> hosts,
            final IntFunction<List<String>> prefixes,
            final List<String> machineOptions,
            final Consumer<MemberFleet> prepare,
            final boolean isSecure,
            final String... settings) {
        this.root = root;
        this.prefixes = prefixes;
        this.machineOptions = machineOptions;
        this.settings = List.of(settings);
        this.hosts = hosts;
        // FreePorts holds the first TCP port of each ten, and the TLS port lies below the base port.
        firstPort =
                isSecure ? FreePorts.inARow(PORTS_APART * MOST_MEMBERS) + 2 : FreePorts.inARow(PORTS_APART * MEMBERS);
        members = list(MEMBERS);
        if (isSecure) {
            ServerProcess.run(Program.present(), "init", "--dir", root.toString(), "--members", members, "--tls");
        } else {
            ServerProcess.run(program, "init", "--dir", root.toString(), "--members", members);
        }
        secrets = SecretsFile.read(directory(0).resolve("secrets"));
        prepare.accept(this);
        for (int member = 0; member < MEMBERS; member++) {
            processes.add(null);
            programs.add(program);
            start(member);
        }
    }

    /** On loopback, with the files of {@code init --tls}. */
    static MemberFleet secure(final Program program, final Path root, final String... settings) {
        return new MemberFleet(
                program, root, any -> "localhost", any -> List.of(), List.of(), fleet -> {}, true, settings);
    }

    /** The value of {@code --members} for a number of them. */
    String list(final int count) {
        return IntStream.range(0, count)
                .mapToObj(member -> member + "=" + hosts.apply(member) + ':' + (firstPort + PORTS_APART * member))
                .collect(Collectors.joining(","));
    }

    /** The TLS port of a member of a secure fleet. */
    int tlsPort(final int member) {
        return firstPort + PORTS_APART * member - 1;
    }

    int size() {
        return processes.size();
    }

    /** Starts the directories that a restore or a conversion has written. */
    void startAll(final int count) {
        members = list(count);
        while (size() < count) {
            processes.add(null);
            programs.add(Program.present());
        }
        IntStream.range(0, count).forEach(this::start);
        awaitCaughtUp();
    }

    /** On loopback, with further lines in each member's configuration file. */
    static MemberFleet configured(final Path root, final IntFunction<String> lines) {
        return new MemberFleet(Program.present(), root, any -> "localhost", any -> List.of(), List.of(), fleet -> {
            for (int member = 0; member < MEMBERS; member++) {
                try {
                    Files.writeString(
                            fleet.directory(member).resolve("stowage.conf"),
                            lines.apply(member),
                            StandardOpenOption.APPEND);
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        });
    }

    /** Each in its own place of a network that can be cut. */
    static MemberFleet in(final MemberNet net, final Path root) {
        return new MemberFleet(Program.present(), root, net::host, net::prefix, List.of(), fleet -> {});
    }

    /** All behind a command. */
    static MemberFleet behind(final List<String> prefix, final Path root, final String... settings) {
        return new MemberFleet(
                Program.present(), root, any -> "localhost", any -> prefix, List.of(), fleet -> {}, settings);
    }

    /** One of them with its folder on a small disk of its own; an IOException where this user or this machine cannot. */
    static MemberFleet withDisk(final Path root, final int member, final long bytes) throws IOException {
        try {
            return new MemberFleet(
                    Program.present(),
                    root,
                    any -> "localhost",
                    any -> List.of(),
                    List.of(),
                    fleet -> fleet.disk = mount(fleet, member, bytes));
        } catch (final UncheckedIOException cannot) {
            throw new IOException(cannot.getMessage(), cannot);
        }
    }

    /** One of them with its folder on a file system that can lose its power; all with {@code journal.sync = process}. */
    static MemberFleet on(final Path root, final int member, final LoopFileSystem disk) {
        return new MemberFleet(
                Program.present(),
                root,
                any -> "localhost",
                any -> List.of(),
                List.of(),
                fleet -> move(fleet.directory(member), disk.root()),
                "journal.sync=process");
    }

    private static void move(final Path folder, final Path disk) {
        try {
            final Path moved = Files.createDirectory(disk.resolve("member"));
            try (Stream<Path> files = Files.list(folder)) {
                for (final Path file : files.toList()) {
                    Files.copy(file, moved.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
            IoUtil.delete(folder.toFile(), false);
            Files.createSymbolicLink(folder, moved);
            DurableFiles.forceFolder(moved);
            for (final String name : List.of("stowage.conf", "secrets")) {
                try (FileChannel file = FileChannel.open(moved.resolve(name), StandardOpenOption.WRITE)) {
                    file.force(true);
                }
            }
            DurableFiles.forceFolder(disk);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SmallDisk mount(final MemberFleet fleet, final int member, final long bytes) {
        try {
            return SmallDisk.mountOver(fleet.directory(member), bytes);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** That of the member which has one. */
    SmallDisk disk() {
        return Objects.requireNonNull(disk, "no member has a disk of its own");
    }

    /** Starts a member by another program, now and whenever it is started again. */
    void startWith(final Program program, final int member) {
        programs.set(member, program);
        start(member);
    }

    /**
     * The level of the rules, once the members agree on it.
     *
     * @param isRaised whether it has to be the newest that this build knows; else it must be below that.
     */
    int awaitLevel(final boolean isRaised) {
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        while (true) {
            final JsonNode status =
                    JSON.readTree(command("status", "--json", "--timeout", "60", "--dir", root.toString()));
            final int level = status.get("level").asInt();
            if (isRaised == (level == status.get("newestLevel").asInt())) {
                return level;
            }
            if (!isRaised) {
                throw new AssertionError("the level of the rules has risen, though a member held it: " + status);
            }
            pause(deadlineNs, "the level of the rules does not rise: " + status);
        }
    }

    /** Ends a member in order, starts it by a program, and waits until it has the log that there is. */
    void restart(final int member, final Program program) {
        process(member).terminate();
        process(member).awaitExit();
        startWith(program, member);
        awaitCaughtUp();
    }

    /** By which a member was started. */
    Program program(final int member) {
        return programs.get(member);
    }

    void start(final int member) {
        processes.set(
                member,
                run(
                        prefixes.apply(member),
                        programs.get(member),
                        "serve",
                        "--dir",
                        directory(member).toString()));
    }

    /** Runs the command in a process of its own, with the settings of the members. */
    ServerProcess run(final String... args) {
        return run(List.of(), Program.present(), args);
    }

    private ServerProcess run(final List<String> prefix, final Program program, final String... args) {
        final List<String> all = new ArrayList<>(List.of(args));
        all.addAll(SmallServer.settings(
                "cluster.log-term-bytes=1MiB",
                "cluster.log-segment-bytes=4MiB",
                "cluster.election-timeout=" + TimeUnit.NANOSECONDS.toMillis(ELECTION_TIMEOUT_NS) + "ms",
                "cluster.startup-canvass-timeout=20s",
                "cluster.hash-interval-bytes=4KiB",
                "journal.min-free-bytes=1MiB"));
        all.addAll(SmallServer.options(settings.toArray(String[]::new)));
        all.addAll(SmallServer.options(program.settings().toArray(String[]::new)));
        return ServerProcess.start(
                prefix, machineOptions, program, Stowage.class.getName(), all.toArray(String[]::new));
    }

    /** Leaves a member what it had before its first start: configuration and secrets. It must not run. */
    void empty(final int member) {
        final List<String> kept = List.of("stowage.conf", "secrets");
        try (Stream<Path> there = Files.list(directory(member))) {
            there.filter(path -> !kept.contains(path.getFileName().toString()))
                    .forEach(path -> IoUtil.delete(path.toFile(), false));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ServerProcess process(final int member) {
        final ServerProcess process = processes.get(member);
        if (process == null) {
            throw new IllegalStateException("member " + member + " was never started");
        }
        return process;
    }

    /** Folder that the members share. */
    Path root() {
        return root;
    }

    Path directory(final int member) {
        return root.resolve("member-" + member);
    }

    String channel() {
        return "cluster:" + members;
    }

    /** For chunks. */
    String datagramChannel() {
        return MemberEndpoints.parse(members).datagramChannel();
    }

    byte[] secret(final Role role) {
        final byte[] secret = secrets.of(role);
        if (secret == null) {
            throw new IllegalStateException("no secret of " + role);
        }
        return secret;
    }

    /** All run, in the process that was started last, and no chunk is taken for silent. */
    void requireCalm() {
        for (int member = 0; member < size(); member++) {
            if (!process(member).isAlive()) {
                throw new AssertionError(
                        "member " + member + " ended: " + process(member).said());
            }
        }
        final JsonNode status = JSON.readTree(command("status", "--json", "--timeout", "60", "--dir", root.toString()));
        if (status.get("healthy").asInt() != status.get("chunks").asInt()) {
            throw new AssertionError("chunks that speak are taken for silent: " + status);
        }
    }

    /** Waits until a member leads, and says which. */
    int awaitLeader() {
        return awaitLeaderOtherThan(NOBODY);
    }

    /** Waits until another member leads; one that is cut off may think for a while that it does. */
    int awaitLeaderOtherThan(final int deposed) {
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        while (true) {
            for (final JsonNode row : status()) {
                final int member = row.get("member").asInt();
                if (member != deposed && row.get("role").asString().equals("LEADER")) {
                    return member;
                }
            }
            pause(deadlineNs, "no member leads");
        }
    }

    /**
     * Waits until a member that stood still has followed for a while; where it stood for too long it finds out meanwhile, ends by itself, and
     * is started again.
     */
    void awaitFollowerOrStart(final int member) {
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        final long calmNs = System.nanoTime() + CALM_NS;
        while (process(member).isAlive()) {
            if (System.nanoTime() - calmNs > 0 && role(member).equals("FOLLOWER")) {
                return;
            }
            pause(deadlineNs, "member " + member + " does not follow");
        }
        start(member);
    }

    /** As {@code cluster status} has it; empty while no member answers. */
    String role(final int member) {
        for (final JsonNode row : status()) {
            if (row.get("member").asInt() == member) {
                return row.get("role").asString();
            }
        }
        return "";
    }

    /** Waits until each member has found its state equal to that of a majority, at a position after this moment. */
    private void awaitSameStates() {
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        final long[] before = agreed(deadlineNs);
        long[] now = before;
        while (!isEachGreater(now, before)) {
            pause(deadlineNs, "not every member's state was found equal to the others'");
            now = agreed(deadlineNs);
        }
    }

    private boolean isEachGreater(final long[] now, final long[] before) {
        return IntStream.range(0, size()).allMatch(member -> now[member] > before[member]);
    }

    /** At how many positions each had the state of a majority. */
    private long[] agreed(final long deadlineNs) {
        while (true) {
            final long[] agreed = new long[size()];
            int heard = 0;
            for (final JsonNode row : status()) {
                final JsonNode count = row.get("stateHashesAgreed");
                if (count != null) {
                    agreed[row.get("member").asInt()] = count.asLong();
                    heard++;
                }
            }
            if (heard == size()) {
                return agreed;
            }
            pause(deadlineNs, "not all members run");
        }
    }

    /** Whether a member has the log nearly as far as the leader: what is written meanwhile aside. */
    boolean isCaughtUp(final int member) {
        long leader = -1;
        long behind = -1;
        for (final JsonNode row : status()) {
            final long position = row.get("position").asLong();
            if (row.get("role").asString().equals("LEADER")) {
                leader = position;
            }
            if (row.get("member").asInt() == member
                    && row.get("role").asString().equals("FOLLOWER")) {
                behind = position;
            }
        }
        return leader > 0 && behind > 0 && leader - behind < NEARLY_BYTES;
    }

    /** Position of the log up to which the leader has it; waits until a member says that it leads. */
    long logPosition() {
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        while (true) {
            for (final JsonNode row : status()) {
                if (row.get("role").asString().equals("LEADER")) {
                    return row.get("position").asLong();
                }
            }
            pause(deadlineNs, "no member leads");
        }
    }

    /** Waits until all members have the same log, the same journal and the same state. */
    void awaitSame() {
        awaitCaughtUp();
        awaitSameJournals();
        awaitSameStates();
    }

    /** Waits until every member has joined, and has the log as far as the leader has it now. */
    void awaitCaughtUp() {
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        long wanted = -1;
        while (true) {
            long least = Long.MAX_VALUE;
            int heard = 0;
            for (final JsonNode row : status()) {
                final long position = row.get("position").asLong();
                if (wanted < 0 && row.get("role").asString().equals("LEADER")) {
                    wanted = position;
                }
                heard += List.of("LEADER", "FOLLOWER").contains(row.get("role").asString()) ? 1 : 0;
                least = Math.min(least, position);
            }
            if (wanted >= 0 && heard == size() && least >= wanted) {
                return;
            }
            pause(deadlineNs, "not all members have the log up to " + wanted);
        }
    }

    /** Waits until every member has applied, and journaled, what the furthest has now. */
    private void awaitSameJournals() {
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        final long wanted = journalEnds().max().orElseThrow();
        while (journalEnds().min().orElseThrow() < wanted) {
            pause(
                    deadlineNs,
                    "not all journals go on to " + wanted + ", but to "
                            + journalEnds().boxed().toList());
        }
    }

    private LongStream journalEnds() {
        return IntStream.range(0, size())
                .mapToLong(member -> JournalVerifier.verify(directory(member)).lastPosition());
    }

    /** Ends all in order, and waits until their words are said. */
    void stop() {
        for (int member = 0; member < size(); member++) {
            process(member).terminate();
        }
        for (int member = 0; member < size(); member++) {
            process(member).awaitExit();
        }
    }

    /** That the journals of all are equal as far as they reach, as the command says it; they must have ended. */
    String compareHistories() {
        return IntStream.range(1, size())
                .mapToObj(member -> command(
                                "journal",
                                "diff",
                                directory(0).toString(),
                                "--other",
                                directory(member).toString())
                        .strip())
                .collect(Collectors.joining("\n"));
    }

    /** Runs the command in this process, and gives back what it prints. */
    String command(final String... args) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int status = Stowage.run(
                new Terminal(new PrintWriter(out), new PrintWriter(err), new StringReader(""), false, false, false),
                args);
        if (status != 0) {
            throw new AssertionError("stowage " + String.join(" ", args) + " ended with " + status + ": " + out + err);
        }
        return out.toString();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(processes);
        CloseHelper.close(disk);
    }

    /** What the members know of each other; none while no member answers. */
    private Iterable<JsonNode> status() {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        Stowage.run(
                new Terminal(new PrintWriter(out), new PrintWriter(err), new StringReader(""), false, false, false),
                "cluster",
                "status",
                "--json",
                "--dir",
                root.toString());
        statusFault = err.toString().strip();
        return out.toString().isBlank() ? List.of() : JSON.readTree(out.toString());
    }

    private void pause(final long deadlineNs, final String complaint) {
        if (System.nanoTime() - deadlineNs > 0) {
            throw new AssertionError(complaint + ": " + status() + statusFault + '\n' + said());
        }
        try {
            TimeUnit.MILLISECONDS.sleep(LOOK_INTERVAL_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** The members' own words so far. */
    String said() {
        final StringBuilder text = new StringBuilder();
        for (int member = 0; member < size(); member++) {
            text.append("member ")
                    .append(member)
                    .append(process(member).isAlive() ? " runs:\n  " : " has ended:\n  ")
                    .append(String.join("\n  ", process(member).said()))
                    .append('\n');
        }
        return text.toString();
    }
}
