package io.stowage.system.aarch64;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.client.ChunkClient;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.faults.Subprocess;
import io.stowage.system.load.AcknowledgedSpace;
import io.stowage.system.load.BackgroundChunks;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.ReservationLoad;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the tarball on AArch64, with Debian 13's Java and its kernel for pages of 16 KiB.
 *
 * <p>QEMU emulates a whole machine, so the system calls reach a real AArch64 kernel. Its user mode would translate them
 * for the host's kernel, which leaves out io_uring, the ioctls of drives and network cards, and the page size.
 *
 * <p>Emulation shows nothing about memory ordering or speed: the host orders memory accesses more strictly than an
 * AArch64 processor does.
 */
@Tag("long")
@Timeout(1_800)
@EnabledOnOs(architectures = "amd64")
class Aarch64IT {
    private static final int EM = 1;
    private static final int ROUNDS = 6;
    private static final int ROUND_REPLIES = 500;

    @TempDir
    private Path scratch;

    @BeforeAll
    static void assumeEmulators() {
        assumeTrue("root".equals(System.getProperty("user.name")), "mmdebstrap needs root");
        Subprocess.assumeInstalled(
                "mmdebstrap", "qemu-system-aarch64", "qemu-system-x86_64", "cpio", "depmod", "mke2fs");
    }

    @Test
    void shouldProbeTheSameDevicesAsOnX86() throws IOException {
        final JsonNode x86 = probe("amd64");
        final JsonNode arm = probe("arm64");

        assertThat(x86.path("architecture").asString()).isEqualTo("x86_64");
        assertThat(arm.path("architecture").asString()).isEqualTo("aarch64");
        for (final String part : List.of("fileSystems", "blockDevices", "disksBehind", "disks", "networkCards", "io")) {
            assertThat(arm.required(part).toPrettyString())
                    .as(part)
                    .isEqualTo(x86.required(part).toPrettyString());
        }
        // Two probes that fail would agree too. Each of these values of QEMU's devices needs another native call.
        assertThat(arm.toString())
                .contains("\"fileCount\":65536,")
                .contains(
                        "\"geometry\":{\"sizeBytes\":1073741824,\"logicalBlockBytes\":512,\"physicalBlockBytes\":4096")
                .contains("\"temperatureCelsius\":50,", "\"temperatureCelsius\":31,")
                .contains("\"ip\":\"10.0.2.15\"", "\"speedBitsPerSecond\":25000000000,")
                .contains("\"offsetAlignmentBytes\":512,\"assumed\":false", "\"engine\":\"io_uring\"");
    }

    @Test
    void shouldReplayAJournalFromX86ToTheSameState() throws IOException {
        try (EmulatedMachine machine = EmulatedMachine.boot("arm64", scratch)) {
            // This journal has thousands of placements, for new extents and for rebuilds.
            final String night = machine.share().resolve("night").toString();
            Cli.run("demo", "--incident", "--keep", night).text();
            Cli.run("snapshot", "--dir", night).text();
            machine.run("cp -R /share/night /nvme");

            assertSameReplay(night, machine, "/nvme/night");
        }
    }

    @Test
    void shouldKeepWhatItAcknowledgedOverTlsAfterAKill() throws IOException {
        try (EmulatedMachine machine = EmulatedMachine.boot("arm64", scratch)) {
            final EmulatedServer server = new EmulatedServer(machine);
            server.start();
            final AcknowledgedSpace space = reserveUntilKilled(server);
            assertThat(server.log()).doesNotContain("Exception in thread");

            server.start();
            try (BlockingOperator operator = operator(server)) {
                space.reconcile(operator, EM);
            }

            // The server takes a snapshot as it stops.
            server.end("TERM");
            machine.run("cp -R " + EmulatedServer.DIRECTORY + " /share/server");
            assertSameReplay(machine.share().resolve("server").toString(), machine, EmulatedServer.DIRECTORY);
        }
    }

    /** Returns the report of a new machine, without what differs between two boots, and with the method of I/O. */
    private JsonNode probe(final String architecture) throws IOException {
        try (EmulatedMachine machine = EmulatedMachine.boot(architecture, scratch)) {
            // The free space of the shared directory is the host's.
            final ObjectNode report = (ObjectNode) Cli.parse(machine.run("""
                    unshare --mount sh -ec 'umount /share; stowage probe --json --timeout 120'"""));
            // The reason for a missing NUMA node names the path of the PCI bus.
            report.path("blockDevices").forEach(device -> ((ObjectNode) device).remove("numaNode"));
            report.path("networkCards").forEach(card -> ((ObjectNode) card).remove(List.of("received", "sent")));

            final JsonNode speed = Cli.parse(machine.run("stowage probe --json --timeout 120 --speed /nvme"));
            return report.set(
                    "io", ((ObjectNode) speed.at("/speeds/0/report")).without(List.of("results", "fileBytes")));
        }
    }

    /** Replays two copies of a data directory from their start, and compares each with the snapshot at their end. */
    private static void assertSameReplay(final String onHost, final EmulatedMachine machine, final String onMachine) {
        final JsonNode x86 = Cli.run("journal", "verify", "--json", onHost).json();
        final JsonNode arm = Cli.parse(machine.run("stowage journal verify --json " + onMachine));

        System.out.println("replayed on AArch64: " + arm);
        assertThat(arm.toString()).isEqualTo(x86.toString()).contains("\"stateHash\":\"", "\"snapshots\":1,");
    }

    private static AcknowledgedSpace reserveUntilKilled(final EmulatedServer server) {
        try (BlockingOperator operator = operator(server)) {
            operator.configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, TimeUnit.HOURS.toMillis(1))
                    .orThrow();
            operator.connectEm(EM, 1).outcome().orThrow();
        }
        final AcknowledgedSpace space = new AcknowledgedSpace();
        try (BackgroundChunks chunks = new BackgroundChunks(IntStream.rangeClosed(1, 5)
                        .mapToObj(node -> chunk(server, node))
                        .toList());
                ReservationLoad load =
                        new ReservationLoad(server.session("operator", Role.OPERATOR), new Random(1), space, EM, 1)) {
            chunks.awaitAlive();
            runRounds(load);

            final CompletableFuture<Void> kill = CompletableFuture.runAsync(() -> server.end("KILL"));
            load.run(Integer.MAX_VALUE, kill::isDone);
            kill.join();
            System.out.println(load.replies() + " acknowledged, " + space.inFlight() + " in flight");
        }
        return space;
    }

    /** Each round has its own deadline. */
    private static void runRounds(final ReservationLoad load) {
        for (int round = 0; round < ROUNDS; round++) {
            load.run(load.replies() + ROUND_REPLIES);
        }
    }

    private static ChunkClient.Context chunk(final EmulatedServer server, final int node) {
        return new ChunkClient.Context()
                .withoutStoredId()
                .session(server.session("agent", Role.CHUNK).incarnation(1))
                .registration(new ChunkRegistration(
                        "node-" + node, "127.0.1." + node, "zone-1", "rack-" + node, "", 10_201, "", 0, 0))
                .probe(measurement -> measurement.tier(Tier.CAPACITY, FaultClients.CAPACITY_BYTES, 0, 0, 0));
    }

    private static BlockingOperator operator(final EmulatedServer server) {
        return BlockingOperator.connect(server.session("operator", Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }
}
