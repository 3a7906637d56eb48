package io.stowage.system.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Two agents with five disks each, under overlapping faults and restarts. {@code -Dtests.seed} repeats a long run. */
@Timeout(3_600)
class DiskFaultsIT {
    private static final List<String> DISKS =
            List.of("d10", "d11", "d12", "d13", "d14", "d20", "d21", "d22", "d23", "d24");

    @TempDir
    private Path root = Path.of("");

    private final Map<Integer, ServerProcess> agents = new HashMap<>();
    private String[] agentOptions = {};

    private enum Fault {
        HANG("DISK_UNRESPONSIVE", "freeze base-$d", "fsfreeze -u base-$d"),
        FREEZE("DISK_UNRESPONSIVE", "freeze $d", "fsfreeze -u $d"),
        IO_ERRORS("DISK_FAILING", "mountpoint -q $d; xfs_io -x -c shutdown $d", "retry umount $d; attach $d"),
        READ_ONLY("DISK_READ_ONLY", "retry mount -o remount,ro $d", "mount -o remount,rw $d"),
        FULL(
                "DISK_NO_SPACE",
                "mountpoint -q $d; for s in 256M 16M 1M 128K; do while fallocate -l $s $d/fill$((n+=1)); do :; done; done",
                "rm $d/fill*"),
        UNMOUNT("DISK_GONE", "retry umount $d", "attach $d");

        private final String finding;
        private final String cause;
        private final String repair;

        Fault(final String finding, final String cause, final String repair) {
            this.finding = finding;
            this.cause = cause;
            this.repair = repair;
        }
    }

    @Test
    @Tag("long")
    void shouldNameAndAvoidEachBadDisk() throws IOException {
        try (TestServer server = TestServer.launch(root.resolve("server"));
                DiskLab lab = new DiskLab(
                        root.resolve("lab"), "--dir", root.resolve("server").toString())) {
            agentOptions = new String[] {"--connect", server.endpoint()};
            start(lab);
            round(lab, 1, 0);
        }
    }

    @Test
    @Tag("long")
    void shouldNameAndAvoidEachBadDiskInAClusterWithTls() throws IOException {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        try (MemberFleet fleet = MemberFleet.secure(Program.current(), root.resolve("cluster"));
                DiskLab lab = new DiskLab(
                        root.resolve("lab"),
                        "--dir",
                        root.resolve("cluster/clients/operator").toString())) {
            fleet.awaitLeader();
            lab.shell("cp -a ../cluster/clients/agent n1; cp -a n1 n2");
            start(lab);
            for (int round = 0; round < 4; round++) {
                // Long enough for the reports of the replaced agents to expire.
                round(lab, seed + round, 40);
            }
        }
    }

    private void start(final DiskLab lab) throws IOException {
        // A restart of an agent on a busy machine can take longer than the default.
        assertThat(lab.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "90s").status())
                .isZero();
        for (int i = 0; i < DISKS.size(); i++) {
            lab.disk(DISKS.get(i), DiskLab.mkfs(i));
        }
        restart(lab, 1);
        restart(lab, 2);
        lab.awaitHealthy(DISKS);
        assertThat(isGranted(lab, List.of("d10"))).isTrue();
    }

    private void round(final DiskLab lab, final long seed, final int holdSeconds) throws IOException {
        final Random random = new Random(new SplittableRandom(seed).nextLong());
        final int swapNode = 1 + random.nextInt(2);
        final List<String> free = new ArrayList<>(DISKS);
        Collections.shuffle(free, random);
        final List<String> sound = List.of(take(free, 1), take(free, 2));
        final List<String> swapped = List.of(take(free, swapNode), take(free, swapNode));
        final Map<String, Fault> faults = new TreeMap<>();
        Stream.of(Fault.values()).forEach(fault -> faults.put(free.removeFirst(), fault));
        System.out.println("seed " + seed + ": " + faults + ", swapped " + swapped);

        final String unmount =
                "a=" + swapped.getFirst() + " b=" + swapped.getLast() + "; retry umount $a; retry umount $b; ";
        final Map<String, String> expected = new TreeMap<>();
        lab.shell(unmount + "attach $a $b; attach $b $a");
        swapped.forEach(disk -> expected.put(disk, "DISK_GONE"));
        for (final Map.Entry<String, Fault> fault : faults.entrySet()) {
            lab.shell("d=" + fault.getKey() + "; " + fault.getValue().cause);
            expected.put(fault.getKey(), fault.getValue().finding);
        }
        final long startNs = System.nanoTime();
        lab.await("faults " + expected, () -> isAsExpected(lab, sound, expected));
        System.out.println(
                "all named and avoided after " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s");
        awaitKeepAlives(lab, sound, "lastKeepAlive", lab.chunks());
        assertThat(isGranted(lab, List.copyOf(expected.keySet()))).isFalse();

        final Map<String, JsonNode> before = lab.chunks();
        restart(lab, 1);
        restart(lab, 2);
        awaitKeepAlives(lab, sound, "incarnation", before);
        swapped.forEach(expected::remove);
        final long heldNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(holdSeconds);
        lab.await("after a restart " + expected, () -> {
            assertThat(lab.healthy()).as(lab::describe).doesNotContainAnyElementsOf(expected.keySet());
            return isAsExpected(lab, sound, expected) && System.nanoTime() - heldNs >= 0;
        });

        for (final Map.Entry<String, Fault> fault : faults.entrySet()) {
            lab.shell("d=" + fault.getKey() + "; " + fault.getValue().repair);
        }
        lab.await("repair", () -> isAsExpected(lab, sound, Map.of()));
        if (holdSeconds > 0) {
            final Map<String, JsonNode> repaired = lab.chunks();
            lab.shell(unmount + "attach $a; attach $b");
            restart(lab, swapNode);
            awaitKeepAlives(lab, swapped, "incarnation", repaired);
            lab.awaitHealthy(DISKS);
        }
    }

    /** Returns whether exactly the bad disks are out of service, each with its finding. Fails if a sound disk is disconnected. */
    private static boolean isAsExpected(final DiskLab lab, final List<String> sound, final Map<String, String> bad) {
        final Map<String, JsonNode> chunks = lab.chunks();
        final List<String> findings = lab.findings();
        assertThat(chunks.keySet()).as(lab::describe).containsExactlyElementsOf(DISKS);
        sound.forEach(disk ->
                assertThat(field(chunks, disk, "health")).as(lab::describe).isIn("HEALTHY", "WARNING"));
        return DISKS.stream().allMatch(disk -> field(chunks, disk, "health").equals("HEALTHY") != bad.containsKey(disk))
                && bad.entrySet().stream()
                        .allMatch(disk -> findings.stream()
                                .anyMatch(line -> line.startsWith(
                                        disk.getValue() + ' ' + field(chunks, disk.getKey(), "chunk") + ' ')));
    }

    private static void awaitKeepAlives(
            final DiskLab lab, final List<String> disks, final String changing, final Map<String, JsonNode> before) {
        lab.await("keepalives of " + disks, () -> {
            final Map<String, JsonNode> now = lab.chunks();
            return disks.stream().noneMatch(disk -> field(now, disk, changing).equals(field(before, disk, changing)));
        });
    }

    private static boolean isGranted(final DiskLab lab, final List<String> allowed) {
        final Map<String, JsonNode> chunks = lab.chunks();
        final String others = DISKS.stream()
                .filter(disk -> !allowed.contains(disk))
                .map(disk -> field(chunks, disk, "chunk"))
                .collect(Collectors.joining(","));
        return lab.run("alloc", "--replicas", "1", "--exclude", others).status() == 0;
    }

    /** Does not wait for the old process, which cannot exit while one of its threads waits for a hung disk. */
    private void restart(final DiskLab lab, final int node) {
        Optional.ofNullable(agents.get(node)).ifPresent(ServerProcess::terminate);
        agents.put(
                node,
                lab.agent(
                        "n" + node,
                        node,
                        DISKS.stream()
                                .filter(disk -> disk.startsWith("d" + node))
                                .toList(),
                        agentOptions));
    }

    private static String take(final List<String> disks, final int node) {
        final String taken = disks.stream()
                .filter(disk -> disk.startsWith("d" + node))
                .findFirst()
                .orElseThrow();
        disks.remove(taken);
        return taken;
    }

    private static String field(final Map<String, JsonNode> chunks, final String disk, final String name) {
        return Objects.requireNonNull(chunks.get(disk)).get(name).asString();
    }
}
