package io.stowage.bench.cluster;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.cluster.service.ClusterCounters;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.ForkArguments;
import io.stowage.bench.harness.Ports;
import io.stowage.bench.harness.ServerProcess;
import io.stowage.engine.state.Limits;
import io.stowage.server.cluster.log.LeaderSnapshot;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.lifecycle.ServerException;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;

/** A Stowage or echo cluster on loopback, with one process per member. Single-threaded, except for {@link #abandon}. */
public final class BenchedCluster implements AutoCloseable {
    static final UUID CLUSTER = new UUID(0xBE7C_0000_0000_4000L, 0x8000_0000_0000_5707L);

    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final MemberKind kind;
    private final Path directory;
    private final ClusterOptions options;
    private final Limits limits;
    private final MemberTimeouts times;
    private final String members;
    private final String reply;
    private final List<ServerProcess> processes = new ArrayList<>();

    /**
     * Starts one process per member, without waiting until they are ready.
     *
     * @param directory the parent of the members' directories; created if needed.
     * @param limits the sizes of the engine's tables.
     * @param times the members' timeouts.
     * @param reply the canned reply of the baseline echo service; null for Stowage.
     */
    public BenchedCluster(
            final MemberKind kind,
            final Path directory,
            final ClusterOptions options,
            final Limits limits,
            final MemberTimeouts times,
            final @Nullable DirectBuffer reply) {
        this.kind = kind;
        this.directory = directory;
        this.options = options;
        this.limits = limits;
        this.times = times;
        this.reply = reply == null ? "" : MemberSettings.hex(reply);
        members = Ports.members(options.members());
        for (int member = 0; member < options.members(); member++) {
            processes.add(start(member));
        }
    }

    /** Returns the member list in the format of {@code cluster.members}. */
    public String members() {
        return members;
    }

    /** Returns the members' processes, by member index. */
    public List<ProcessHandle> processes() {
        return processes.stream().map(ServerProcess::handle).toList();
    }

    /** Returns the members' data directories. */
    List<Path> directories() {
        return IntStream.range(0, options.members()).mapToObj(this::home).toList();
    }

    /** Requests a snapshot and waits for it. Only the leader accepts the request; returns false if no member did. */
    public boolean takeSnapshot() {
        for (final Path member : directories()) {
            try {
                LeaderSnapshot.take(member);
                return true;
            } catch (final ServerException _) {
                // The next member may lead.
            }
        }
        return false;
    }

    /** Returns each member's value of an Aeron counter. */
    public LongStream counters(final int typeId) {
        return directories().stream().mapToLong(home -> counter(home, typeId));
    }

    /** Kills a member with SIGKILL, and waits for its exit. */
    public void kill(final int member) {
        processes.get(member).kill();
    }

    void restart(final int member) {
        processes.set(member, start(member));
    }

    /** Throws if a member has exited. */
    void requireRunning() {
        processes.forEach(ServerProcess::requireRunning);
    }

    /** Waits until all members have started. There is no timeout, because this can be slow on a busy machine. */
    public void awaitStarted() {
        // A member replies only after it has started.
        processes.forEach(ServerProcess::logPosition);
    }

    /**
     * Waits until every member has reached the highest commit position that any member has now. Throws after two
     * minutes.
     */
    public void awaitCaughtUp() {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        final long wanted = positions().max().orElseThrow();
        while (positions().min().orElseThrow() < wanted) {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new BenchException(
                        "a member of " + kind + " did not catch up within two minutes; the logs are in " + directory);
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    /** Kills all members. May be called from another thread. */
    public void abandon() {
        List.copyOf(processes).forEach(ServerProcess::abandon);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(processes);
        processes.clear();
    }

    private long counter(final Path home, final int typeId) {
        final MappedByteBuffer mapping = IoUtil.mapExistingFile(
                CommonContext.newCncFile(MediaContext.defaultAeronDirectoryName(home)), CncFileDescriptor.CNC_FILE);
        try {
            final DirectBuffer metaData = CncFileDescriptor.createMetaDataBuffer(mapping);
            final CountersReader counters = new CountersReader(
                    CncFileDescriptor.createCountersMetaDataBuffer(mapping, metaData),
                    CncFileDescriptor.createCountersValuesBuffer(mapping, metaData));
            final int id = ClusterCounters.find(counters, typeId, 0);
            if (id == CountersReader.NULL_COUNTER_ID) {
                throw new BenchException("the member in " + home + " has left the cluster; see the log beside it");
            }
            return counters.getCounterValue(id);
        } finally {
            IoUtil.unmap(mapping);
        }
    }

    private LongStream positions() {
        return processes.stream().mapToLong(ServerProcess::logPosition);
    }

    private ServerProcess start(final int member) {
        final Path home = home(member);
        final MemberSettings settings =
                new MemberSettings(kind, member, members, home.toString(), CLUSTER, limits, times, reply);
        final List<String> jvmOptions = new ArrayList<>(ForkArguments.compiler());
        jvmOptions.addAll(List.of("-Xms256m", "-Xmx256m"));
        jvmOptions.addAll(options.memberOptions());
        return new ServerProcess(home, jvmOptions, MemberProgram.class, settings.json());
    }

    private Path home(final int member) {
        return directory.resolve("member-" + member);
    }
}
