package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.system.blockstore.BlockStore.Daemon;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.agrona.IoUtil;

/**
 * Injects faults into a {@link BlockStore} while {@link VolumeWorkloads} write to it. The store must repair itself after each
 * fault, and no workload may see wrong data or an I/O error. The server or the volume service may also be killed during
 * a repair.
 */
public final class BlockStoreFaults {
    /** The minimum duration of a run. Random faults fill the time that is left after the required ones. */
    private static final Duration MIN_DURATION = Duration.ofSeconds(
            Long.getLong("tests.faults.block-store-seconds", Boolean.getBoolean("tests.long") ? 1_800 : 0));

    /** The kinds of fault. */
    enum Kind {
        SERVER_KILLED,
        VOLUME_SERVICE_KILLED,
        DAEMON_KILLED,
        /**
         * A daemon is killed and its chunk declared lost. It restarts after its segments have been rebuilt elsewhere.
         */
        DAEMON_LOST,
        /** A disk loses its segment files but keeps its chunk ID. */
        DISK_EMPTIED,
        DISK_REPLACED,
        NODE_DRAINED,
        NODE_TAKEN_AWAY,
        VOLUME_DELETED
    }

    private final BlockStore store;
    private final Runnable killServer;
    private final Runnable killVolumeService;
    private final List<Daemon> spared;
    private final Random random;
    private final Map<Kind, Integer> faultCounts = new EnumMap<>(Kind.class);

    /** Both kills also restart their process. No fault hits the {@code spared} daemons. */
    BlockStoreFaults(
            final BlockStore store,
            final Runnable killServer,
            final Runnable killVolumeService,
            final List<Daemon> spared,
            final long seed) {
        this.killVolumeService = killVolumeService;
        this.spared = spared;
        this.store = store;
        this.killServer = killServer;
        random = new Random(seed);
    }

    public static void assumePrograms() {
        final List<String> missing = VolumeWorkloads.missingPrograms();
        if (!missing.isEmpty()) {
            System.err.println("SKIPPED: the block store is not tried without " + missing);
        }
        assumeTrue(missing.isEmpty(), "needs Debian's fio, qemu-utils, libnbd-bin and e2fsprogs; missing: " + missing);
    }

    /**
     * Under I/O load, injects each of the required faults once in random order, and then random faults until
     * {@code MIN_DURATION} has passed. Asserts that the store recovers from each.
     *
     * @param killServer kills and restarts the server or the leader.
     */
    public static void run(
            final Path scratch, final BlockStore store, final Runnable killServer, final Kind... required)
            throws IOException, InterruptedException, ExecutionException {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        final Runnable killVolumeService = () -> {
            store.killVolumeService();
            store.restartVolumeService();
        };
        final BlockStoreFaults faults = new BlockStoreFaults(store, killServer, killVolumeService, List.of(), seed);
        final List<Kind> pending = new ArrayList<>(List.of(required));
        Collections.shuffle(pending, faults.random);
        try (VolumeWorkloads users = new VolumeWorkloads(scratch, store, seed)) {
            final long startNs = System.nanoTime();
            while (!pending.isEmpty() || System.nanoTime() - startNs < MIN_DURATION.toNanos()) {
                final Kind kind = pending.isEmpty()
                        ? Kind.values()[faults.random.nextInt(Kind.values().length)]
                        : pending.removeLast();
                System.out.println(Duration.ofNanos(System.nanoTime() - startNs).toSeconds() + " s: " + kind);
                faults.inject(kind);
                store.awaitConsistent();
                users.requireNoFailure();
            }
            final List<Integer> rounds = users.finish();
            store.awaitConsistent();
            store.requireSameReplicas();
            assertThat(store.replicas()).hasSize(VolumeWorkloads.EXTENTS);
            System.out.println(
                    "faults: " + faults.faultCounts + "; rounds of fio, qemu-io, the file system: " + rounds);
        }
    }

    void inject(final Kind kind) {
        faultCounts.merge(kind, 1, Integer::sum);
        final List<Daemon> used = store.daemons.stream()
                .filter(each ->
                        !spared.contains(each) && !each.files("thin", "thick").isEmpty())
                .toList();
        final Daemon daemon = used.get(random.nextInt(used.size()));
        final String chunk = String.valueOf(daemon.chunk());
        switch (kind) {
            case SERVER_KILLED -> killServer.run();
            case VOLUME_SERVICE_KILLED -> killVolumeService.run();
            case DAEMON_KILLED -> {
                daemon.kill();
                maybeInjectAnotherFault();
                store.restart(daemon);
            }
            case DAEMON_LOST -> {
                killAndDeclareLost(daemon, chunk);
                store.restart(daemon);
                store.daemons.add(daemon);
            }
            case DISK_EMPTIED -> {
                // The daemon keeps running, and nothing reports the loss.
                daemon.files("thin", "thick").forEach(File::delete);
                maybeInjectAnotherFault();
            }
            case DISK_REPLACED -> {
                daemon.kill();
                IoUtil.delete(daemon.directory.toFile(), false);
                store.restart(daemon);
                maybeInjectAnotherFault();
                store.awaitConsistent();
                store.runCommand("chunk", "remove", chunk, "--yes");
                store.runCommand("chunk", "complete-removal", chunk, "--yes");
            }
            case NODE_DRAINED -> {
                store.runCommand("chunk", "remove", chunk, "--yes");
                maybeInjectAnotherFault();
                store.await(() -> daemon.files("thin", "thick").isEmpty() ? "" : "chunk " + chunk + " is not emptied");
                store.runCommand("chunk", "complete-removal", chunk, "--remove-node", "--yes");
                daemon.kill();
                store.daemons.remove(daemon);
                store.addNodeToPool(daemon.pool());
            }
            case NODE_TAKEN_AWAY -> {
                killAndDeclareLost(daemon, chunk);
                store.runCommand("chunk", "remove", chunk, "--yes");
                store.runCommand("chunk", "complete-removal", chunk, "--remove-node", "--yes");
                IoUtil.delete(daemon.directory.toFile(), false);
                store.addNodeToPool(daemon.pool());
            }
            case VOLUME_DELETED -> {
                store.request("PUT", "/short-lived/12M/thick");
                daemon.kill();
                store.request("DELETE", "/short-lived");
                maybeInjectAnotherFault();
                store.restart(daemon);
            }
        }
    }

    /**
     * Kills a daemon, declares its chunk lost, and waits until its segments have been rebuilt on other disks.
     * Meanwhile, it may also kill and restart the server or the volume service, at random.
     */
    private void killAndDeclareLost(final Daemon daemon, final String chunk) {
        daemon.kill();
        store.daemons.remove(daemon);
        store.runCommand("chunk", "declare-lost", chunk, "--yes");
        maybeInjectAnotherFault();
        store.awaitConsistent();
    }

    private void maybeInjectAnotherFault() {
        switch (random.nextInt(6)) {
            case 0 -> inject(Kind.SERVER_KILLED);
            case 1 -> inject(Kind.VOLUME_SERVICE_KILLED);
            default -> {}
        }
    }
}
