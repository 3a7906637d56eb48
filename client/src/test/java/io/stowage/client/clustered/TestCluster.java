package io.stowage.client.clustered;

import io.stowage.client.scripted.ScriptedServer;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.faults.FreePorts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * An Aeron Cluster of one or three members on the loopback interface. Configure it before {@link #start}. Scripts run
 * on the members' threads.
 */
public final class TestCluster implements AutoCloseable {
    /** The cluster ID of every test cluster. */
    public static final UUID ID = new UUID(0xC1, 0x57);

    private static final int NO_LEADER = -1;
    private static final int PORTS_PER_MEMBER = 5;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The service's reply to a connect request. */
    record Verdict(ResultCode result, Reason reason, String detail) {
        boolean isOk() {
            return result == ResultCode.OK;
        }
    }

    private final Path directory;
    private final int[] ports;
    private final Map<Integer, TestMember> running = new HashMap<>();
    private byte[] secret = new byte[0];
    private int maxSessions = 64;
    private volatile Verdict verdict = new Verdict(ResultCode.OK, Reason.NONE, "");
    private volatile ScriptedServer.Script script = (command, frames) -> 0;
    private volatile int leader = NO_LEADER;

    public TestCluster(final Path directory, final int size) {
        this.directory = directory;
        ports = IntStream.range(0, size)
                .map(id -> FreePorts.inARow(PORTS_PER_MEMBER))
                .toArray();
    }

    /** Sets the secret that clients must prove. Without one, clients are not challenged. */
    public TestCluster secret(final byte[] bytes) {
        secret = bytes.clone();
        return this;
    }

    public TestCluster maxSessions(final int sessions) {
        maxSessions = sessions;
        return this;
    }

    public TestCluster script(final ScriptedServer.Script answers) {
        script = answers;
        return this;
    }

    /** Makes the service refuse all later sessions. */
    public void refuse(final ResultCode result, final Reason reason, final String detail) {
        verdict = new Verdict(result, reason, detail);
    }

    /** Starts every member that is not running. */
    public TestCluster start() {
        for (int id = 0; id < ports.length; id++) {
            if (!running.containsKey(id)) {
                running.put(id, new TestMember(this, id, directory.resolve("member-" + id)));
            }
        }
        return this;
    }

    /**
     * Stops a member gracefully and keeps its log. If it was the leader, the others see its log stream end and start an
     * election immediately.
     */
    public void stop(final int id) {
        if (leader == id) {
            awaitEndOfElection();
            leader = NO_LEADER;
        }
        CloseHelper.close(running.remove(id));
    }

    private void awaitEndOfElection() {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (running.values().stream().anyMatch(TestMember::isElecting)) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("the election does not end");
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    /** Returns the leader's member ID, or -1 if there is no leader. */
    public int leader() {
        return leader;
    }

    /** Returns the {@code cluster:} channel that clients connect to. */
    public String channel() {
        return "cluster:"
                + IntStream.range(0, ports.length)
                        .mapToObj(id -> id + "=" + ingressEndpoint(id))
                        .collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(running.values());
    }

    byte[] secret() {
        return secret;
    }

    int maxSessions() {
        return maxSessions;
    }

    Verdict verdict() {
        return verdict;
    }

    /**
     * Returns the leader heartbeat timeout: short for a single member, and long for several so that a slow machine
     * causes no election.
     */
    long electionTimeoutNs() {
        return TimeUnit.SECONDS.toNanos(ports.length == 1 ? 2 : 10);
    }

    ScriptedServer.Script script() {
        return script;
    }

    void leader(final int memberId) {
        leader = memberId;
    }

    /** Returns the {@code host:port} at which clients reach member {@code id}. */
    public String ingressEndpoint(final int id) {
        return endpoint(id, 0);
    }

    String archiveEndpoint(final int id) {
        return endpoint(id, PORTS_PER_MEMBER - 1);
    }

    /**
     * Returns the member list in Aeron Cluster's format: each member's ID and its ingress, consensus, log, catchup and
     * archive endpoints.
     */
    String members() {
        return IntStream.range(0, ports.length)
                .mapToObj(id -> id + ","
                        + IntStream.range(0, PORTS_PER_MEMBER)
                                .mapToObj(port -> endpoint(id, port))
                                .collect(Collectors.joining(",")))
                .collect(Collectors.joining("|"));
    }

    private String endpoint(final int id, final int port) {
        return "localhost:" + (ports[id] + port);
    }
}
