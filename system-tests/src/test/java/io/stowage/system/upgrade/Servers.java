package io.stowage.system.upgrade;

import static io.stowage.system.fixture.MemberFleet.MEMBERS;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.system.fixture.ClusterSpec;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;

/** Runs this build on the data directories of a recording: either a standalone server or all members of a cluster. */
final class Servers implements AutoCloseable {
    private static final long MORE_THAN_A_TICK_MS = 1_900;

    /** The step after level 8 first waits two session timeouts for old clients. Only the long run has time for that. */
    private static final int RAISED_LEVEL = Boolean.getBoolean("tests.long") ? FeatureLevel.NEWEST : FeatureLevel.V0_8;

    private final List<Path> directories;
    private final List<ServerProcess> processes;
    private final String address;

    /**
     * Starts the server or members whose data is below {@code root}, and with {@code AUTO} waits for the feature level to
     * rise. Members get free ports instead of the recorded ones, which neither the log nor snapshots contain.
     */
    Servers(final Path root, final UpgradeLevelMode mode) {
        directories = directories(root);
        if (directories.size() == 1) {
            address = "ipc";
            // A restored configuration may name certificates, which no recording has because they expire.
            final Program program = Program.current().with(mode.setting(), "tls.endpoint=");
            processes = List.of(ServerProcess.serve(program, root, 0));
        } else {
            final ClusterSpec cluster = new ClusterSpec(MEMBERS);
            cluster.with(
                    mode.setting(), "cluster.members=" + cluster.memberList(MEMBERS), "cluster.election-timeout=3s");
            final MemberFleet fleet = cluster.start(root, MEMBERS);
            address = fleet.channel();
            processes = fleet.processes();
        }
        processes.forEach(process -> process.await(" cluster "));
        if (mode == UpgradeLevelMode.AUTO) {
            awaitRaisedLevel();
        }
    }

    /**
     * Returns the data directories of an unpacked recording: those of its members, or {@code root} itself for a
     * standalone server.
     */
    static List<Path> directories(final Path root) {
        final List<Path> members = IntStream.range(0, MEMBERS)
                .mapToObj(member -> ClusterSpec.directory(root, member))
                .toList();
        return Files.exists(members.getFirst()) ? members : List.of(root);
    }

    /** Sends the queries, one JSON object per line, and returns them with their replies. */
    QueryResults query(final String queries) {
        return QueryResults.of(queries, run(queries));
    }

    /**
     * Waits for the feature level to rise, and then for one more tick, which updates the pool modes. Members raise the
     * level only once all agree, which may be long after they start serving.
     */
    private void awaitRaisedLevel() {
        final long raisedMs = awaitStatus("level", RAISED_LEVEL).get("time").longValue();
        // A standalone server raises the level during startup, possibly seconds before its tick timer starts.
        final long servingMs = awaitStatus("time", raisedMs + 1).get("time").longValue();
        awaitStatus("time", servingMs + MORE_THAN_A_TICK_MS);
    }

    /** Returns the feature level in effect. */
    int level() {
        return status().get("level").intValue();
    }

    private JsonNode status() {
        return Cli.parse(run("{\"command\":\"status\"}\n"));
    }

    private JsonNode awaitStatus(final String field, final long minimum) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ServerProcess.TIMEOUT_SECONDS);
        while (System.nanoTime() - deadlineNs < 0) {
            final JsonNode status = status();
            if (status.get(field).longValue() >= minimum) {
                return status;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
        throw new AssertionError("the " + field + " has not reached " + minimum);
    }

    /** Runs a scenario of one JSON command per line, asserts that it succeeds, and returns the replies. */
    String run(final String scenario) {
        return Cli.runWithInput(
                        scenario,
                        "scenario",
                        "-",
                        "--dir",
                        directories.getFirst().toString(),
                        "--connect",
                        address,
                        "--timeout",
                        Long.toString(ServerProcess.TIMEOUT_SECONDS))
                .text();
    }

    /** Kills all servers with SIGKILL. */
    void kill() {
        processes.forEach(ServerProcess::kill);
    }

    /** Stops all servers with SIGTERM, and waits until they have exited. */
    void stop() {
        ServerProcess.stopAll(processes);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(processes);
    }
}
