package io.stowage.bench.cluster;

import io.stowage.bench.BenchException;
import io.stowage.bench.Ports;
import io.stowage.bench.load.EchoReplies;
import io.stowage.engine.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The members of one system on loopback, each a process. Single-threaded, but for {@link #abandon}. */
final class BenchedCluster implements AutoCloseable {
    static final UUID CLUSTER = new UUID(0xBE7C_0000_0000_4000L, 0x8000_0000_0000_5707L);

    private static final int PORTS_OF_A_MEMBER = 10;
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final MemberKind kind;
    private final Path directory;
    private final ClusterOptions options;
    private final Limits limits;
    private final MemberTimes times;
    private final String members;
    private final String reserved;
    private final String freed;
    private final List<MemberProcess> processes = new ArrayList<>();
    private boolean isPaused;

    /**
     * Starts all members.
     *
     * @param directory of all members; made.
     * @param times     how long they wait for each other.
     * @param replies   of the echo; null for Stowage.
     */
    BenchedCluster(
            final MemberKind kind,
            final Path directory,
            final ClusterOptions options,
            final Limits limits,
            final MemberTimes times,
            final @Nullable EchoReplies replies) {
        this.kind = kind;
        this.directory = directory;
        this.options = options;
        this.limits = limits;
        this.times = times;
        reserved = replies == null ? "" : MemberSettings.hex(replies.reserved());
        freed = replies == null ? "" : MemberSettings.hex(replies.freed());
        final int port = Ports.inARow(PORTS_OF_A_MEMBER * options.members());
        members = IntStream.range(0, options.members())
                .mapToObj(member -> member + "=localhost:" + (port + PORTS_OF_A_MEMBER * member))
                .collect(Collectors.joining(","));
        try {
            Files.createDirectories(directory);
        } catch (final IOException e) {
            throw new BenchException("no folder for the members can be made: " + e.getMessage(), e);
        }
        for (int member = 0; member < options.members(); member++) {
            processes.add(start(member));
        }
    }

    /** All members, as {@code cluster.members} names them. */
    String members() {
        return members;
    }

    /** Where each member keeps what it has. */
    List<Path> directories() {
        return IntStream.range(0, options.members()).mapToObj(this::home).toList();
    }

    /** Holds all members at once, in the middle of whatever they do. */
    void pause() {
        signal("STOP");
        isPaused = true;
    }

    /** Lets all go on. */
    void resume() {
        signal("CONT");
        isPaused = false;
    }

    void kill(final int member) {
        processes.get(member).kill();
    }

    void startAgain(final int member) {
        processes.set(member, start(member));
    }

    /** Fails where a member has ended. */
    void requireRunning() {
        processes.forEach(MemberProcess::requireRunning);
    }

    /** Waits until every member is there, whatever it takes on a busy machine to start so many processes. */
    void awaitStarted() {
        // The first answer of a member comes once it was launched.
        processes.forEach(MemberProcess::commitPosition);
    }

    /** Waits until every member knows as much of the log to be agreed on as the most knowing does now. */
    void awaitCaughtUp() {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        final long wanted = positions().max().orElseThrow();
        while (positions().min().orElseThrow() < wanted) {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new BenchException("a member of " + kind
                        + " did not get the log within two minutes; what they said is in " + directory);
            }
            LockSupport.parkNanos(LOOK_INTERVAL_NS);
        }
    }

    /** Kills whatever runs, from another thread. */
    void abandon() {
        List.copyOf(processes).forEach(MemberProcess::abandon);
    }

    @Override
    public void close() {
        if (isPaused) {
            resume();
        }
        CloseHelper.closeAll(processes);
        processes.clear();
    }

    private LongStream positions() {
        return processes.stream().mapToLong(MemberProcess::commitPosition);
    }

    private MemberProcess start(final int member) {
        final Path home = home(member);
        final MemberSettings settings = new MemberSettings(
                kind,
                member,
                members,
                home.toString(),
                CLUSTER,
                limits,
                options.sync(),
                options.journal(),
                options.idle(),
                times,
                reserved,
                freed);
        return MemberProcess.start(settings, options.memberOptions(), directory.resolve("member-" + member + ".log"));
    }

    private Path home(final int member) {
        return directory.resolve("member-" + member);
    }

    private void signal(final String name) {
        final List<String> command = new ArrayList<>(List.of("kill", "-" + name));
        processes.forEach(process -> command.add(Long.toString(process.pid())));
        try {
            if (new ProcessBuilder(command).start().waitFor() != 0) {
                requireRunning();
                throw new BenchException(String.join(" ", command) + " failed");
            }
        } catch (final IOException e) {
            throw new BenchException("'kill' cannot be run (" + e.getMessage() + "); install procps", e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchException("interrupted while the members of " + kind + " were held", e);
        }
    }
}
