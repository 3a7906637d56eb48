package io.stowage.system.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.FreePorts;
import io.stowage.faults.LoopFileSystem;
import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.KernelRoots;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests that placement avoids a slow disk, and uses it again after it recovers. Five agents each have a loop device,
 * one of which the kernel throttles for a while. Needs root and the cgroup v1 {@code blkio} controller.
 */
@Tag("long")
@Timeout(900)
class SlowDiskIT {
    private static final int NODES = 5;
    private static final int EXTENTS = 100;
    private static final double FAIR_SHARE = 1.0 / NODES;
    private static final Path GROUPS = Path.of("/sys/fs/cgroup/blkio");

    /** The resources to close, in reverse order of opening. */
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    private Path scratch;

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldAvoidASlowDiskWithinAMinuteAndReuseItAfterRecovery() throws Exception {
        final Path group = controlGroup();
        final String server = "127.0.0.1:" + FreePorts.inARow(2);
        final Program program = Program.current().with("server.endpoint=" + server, "admin.endpoint=127.0.0.1:0");
        open(ServerProcess.serve(program, scratch.resolve("server"))).awaitServing();
        run("config", "set", "EXTENT_BYTES", "1MiB").text();
        final String device = startNode(1, server, group);
        for (int node = 2; node <= NODES; node++) {
            startNode(node, server, group);
        }
        secondsUntil(() -> disk().path("peersLatencyMicros").asLong() > 0);
        final double before = share();
        assertThat(before).isCloseTo(FAIR_SHARE, within(0.05));

        Files.writeString(group.resolve("blkio.throttle.read_iops_device"), device + " 10");
        final long detectionSeconds = secondsUntil(() -> disk().path("score").asInt() < 100);
        final double meanwhile = share();
        final String health = run("health").out();

        Files.writeString(group.resolve("blkio.throttle.read_iops_device"), device + " 0");
        final long recoverySeconds = secondsUntil(() -> disk().path("score").asInt() == 100);
        final double after = share();

        System.out.printf(
                "share of new segments %.3f; %d s after it got slow %.3f; %d s after it was mended %.3f%n%s%n",
                before, detectionSeconds, meanwhile, recoverySeconds, after, health);
        assertThat(detectionSeconds).isLessThanOrEqualTo(60);
        assertThat(meanwhile).isLessThan(FAIR_SHARE / 10);
        assertThat(health).contains("DISK_SLOW", "1 chunk on a slow disk", " on n1: slow");
        assertThat(after).isGreaterThan(0.75 * FAIR_SHARE);
        assertThat(run("health").out()).doesNotContain("DISK_SLOW");
    }

    private Path controlGroup() {
        try {
            final Path group = Files.createDirectory(
                    GROUPS.resolve("stowage-test-" + ProcessHandle.current().pid()));
            opened.push(() -> Files.delete(group));
            return group;
        } catch (final IOException refused) {
            return abort("no disk can be throttled here: " + refused);
        }
    }

    /** Starts an agent on a new loop device, and returns the device number, such as {@code 7:3}. */
    private String startNode(final int node, final String server, final Path group) throws Exception {
        final Path directory = Files.createDirectory(scratch.resolve("n" + node));
        final Path disk;
        try {
            disk = open(LoopFileSystem.create(directory, "ext4", 1L << 30)).root();
        } catch (final IOException refused) {
            return abort("no loop devices here: " + refused);
        }
        open(ServerProcess.startThrough(
                        List.of(
                                "sh",
                                "-c",
                                "echo $$ >\"$0\" && exec \"$@\"",
                                group.resolve("cgroup.procs").toString()),
                        "agent",
                        "--dir=" + directory.resolve("agent"),
                        "--connect=" + server,
                        "--data-ip=127.0.45." + node,
                        "--node-name=n" + node,
                        "--chunk-dir=" + disk))
                .await("is HEALTHY");
        return new FileSystemProbe(KernelRoots.live(), FaultClients.TIMEOUT_NS)
                .of(disk)
                .map(FileSystemReport::deviceNumber)
                .orElse("");
    }

    /** Allocates extents, and returns the fraction of their segments that the first chunk gets. */
    private double share() {
        final long before = allocatedMib();
        run("alloc", "--count", Integer.toString(EXTENTS), "--json").json();
        return (allocatedMib() - before) / (3.0 * EXTENTS);
    }

    private long allocatedMib() {
        return run("chunk", "show", "1", "--json")
                        .json()
                        .path("capacityAllocated")
                        .asLong()
                >> 20;
    }

    private JsonNode disk() {
        return run("chunk", "show", "1", "--json").json().path("diskHealth").path(0);
    }

    private static long secondsUntil(final Callable<Boolean> condition) throws Exception {
        final long startNs = System.nanoTime();
        while (!condition.call()) {
            TimeUnit.SECONDS.sleep(1);
        }
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
    }

    private Cli.Result run(final String... args) {
        return Cli.run(Stream.concat(Stream.of(args), Stream.of("--timeout=60", "--dir=" + scratch.resolve("server")))
                .toArray(String[]::new));
    }

    private <T extends AutoCloseable> T open(final T closeable) {
        opened.push(closeable);
        return closeable;
    }
}
