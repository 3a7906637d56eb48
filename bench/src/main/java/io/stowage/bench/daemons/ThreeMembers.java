package io.stowage.bench.daemons;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Ports;
import io.stowage.server.cluster.MemberEndpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** A cluster on this machine: after the death of its leader another member leads. */
final class ThreeMembers implements FleetServer {
    private static final int MEMBERS = 3;
    private static final int PORTS_APART = 10;
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path root;
    private final String members;
    private final List<ServerProcess> living = new ArrayList<>();
    private final ServerProcess leader;

    ThreeMembers(final Path root, final Path secrets) {
        this.root = root;
        final int port = Ports.inARow(PORTS_APART * MEMBERS);
        members = IntStream.range(0, MEMBERS)
                .mapToObj(member -> member + "=localhost:" + (port + PORTS_APART * member))
                .collect(Collectors.joining(","));
        try {
            Files.createDirectories(root);
        } catch (final IOException e) {
            throw new BenchException("no folder for the members can be made: " + e.getMessage(), e);
        }
        for (int member = 0; member < MEMBERS; member++) {
            living.add(new ServerProcess(
                    root.resolve("member-" + member),
                    FleetMemberProgram.class,
                    List.of(members, Integer.toString(member), secrets.toString())));
        }
        leader = awaitLeader();
    }

    private ServerProcess awaitLeader() {
        final long deadlineNs = System.nanoTime() + PATIENCE_NS;
        while (System.nanoTime() - deadlineNs < 0) {
            for (final ServerProcess member : living) {
                if (member.logPosition() != FleetMemberProgram.NOT_LEADING) {
                    return member;
                }
            }
            LockSupport.parkNanos(LOOK_INTERVAL_NS);
        }
        throw new BenchException("no member leads after minutes; what they said is in " + root);
    }

    @Override
    public String chunkChannel() {
        return MemberEndpoints.parse(members).datagramChannel();
    }

    @Override
    public String sessionChannel() {
        return "cluster:" + members;
    }

    @Override
    public Path directory() {
        return root.resolve("member-0");
    }

    @Override
    public ServerProcess process() {
        return leader;
    }

    @Override
    public void kill() {
        leader.kill();
        living.remove(leader);
        leader.close();
    }

    /** The others elect by themselves. */
    @Override
    public void takeOver() {}

    @Override
    public void close() {
        CloseHelper.closeAll(living);
    }
}
