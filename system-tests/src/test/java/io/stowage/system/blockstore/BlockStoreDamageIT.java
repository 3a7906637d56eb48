package io.stowage.system.blockstore;

import static io.stowage.system.blockstore.SegmentFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.Cli;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages every segment file of the example block store, on three members with TLS, while fio writes and verifies. No read
 * may fail or return wrong data, and every file must be healed.
 */
@Tag("long")
class BlockStoreDamageIT {
    private static final int EXTENT_BYTES = 4 << 20;
    private static final int EXTENTS_PER_VOLUME = 6;
    private static final int REPLICAS = 3;
    private static final int DAMAGED_BLOCKS_PER_FILE = 8;
    private static final List<String> VOLUMES = List.of("kept", "busy");
    private static final String FILL = "--name=fill --rw=write --bs=64k --size=24m --verify=crc32c";

    /** Most of these writes cover only a part of some block. */
    private static final String OVERWRITE =
            "--name=busy --rw=randwrite --bs=6k --size=24m --io_size=3m --verify=crc32c";

    private final long seed = Long.getLong("tests.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final AtomicBoolean isAllDamaged = new AtomicBoolean();

    @TempDir
    private Path scratch;

    @Test
    @Timeout(900)
    void shouldReturnNoWrongDataAndHealEveryFile() throws Exception {
        BlockStoreFaults.assumePrograms();
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        try (TlsCluster cluster = TlsCluster.start(scratch);
                BlockStore store = cluster.blockStore(scratch, "1G");
                NbdPrograms programs = new NbdPrograms(scratch, store)) {
            store.request("PUT", "/kept/24M/thick");
            store.request("PUT", "/busy/24M/thin");
            for (final String volume : VOLUMES) {
                programs.fio(programs.uri(volume), FILL + " --do_verify=0");
            }
            store.awaitConsistent();
            requireHealthToNameOneDamagedDisk(cluster, store);

            final Future<?> reader = repeat(programs, "kept", _ -> FILL + " --verify_only");
            final Future<?> writer = repeat(programs, "busy", round -> OVERWRITE + " --randseed=" + round);
            damageEveryFile(store);
            isAllDamaged.set(true);
            reader.get();
            writer.get();

            store.await(() -> readAndCompareReplicas(store));
            store.awaitConsistent();
            store.requireSameReplicas();
            programs.fio(programs.uri("kept"), FILL + " --verify_only");
        }
    }

    private static void requireHealthToNameOneDamagedDisk(final TlsCluster cluster, final BlockStore store)
            throws IOException {
        final File file = store.replicas().values().iterator().next().getLast();
        assertThat(health(cluster)).doesNotContain("BLOCKS_DAMAGED");

        new SegmentFile(file).damageData(0);

        store.await(() -> readAndCompareReplicas(store));
        store.await(() -> health(cluster).contains("BLOCKS_DAMAGED") ? "" : health(cluster));
        assertThat(health(cluster))
                .contains("1 replica, affecting chunk " + store.daemonOf(file).chunk());
    }

    /** Each replica gets its own third of the blocks. So every block keeps an intact copy, even if one whole file is lost. */
    private void damageEveryFile(final BlockStore store) throws IOException {
        int extentCount = 0;
        for (final List<File> files : store.replicas().values()) {
            for (int replica = 0; replica < REPLICAS; replica++) {
                for (int i = 0; i < DAMAGED_BLOCKS_PER_FILE; i++) {
                    final long block = random.nextLong(EXTENT_BYTES / BLOCK_BYTES / REPLICAS) * REPLICAS + replica;
                    new SegmentFile(files.get(replica)).damageData(block * BLOCK_BYTES + random.nextInt(BLOCK_BYTES));
                }
            }
            switch (extentCount++ % 3) {
                case 0 -> new SegmentFile(files.getFirst()).damageChecksums();
                case 1 -> new SegmentFile(files.getFirst()).damageHeader();
                default -> {}
            }
        }
        assertThat(extentCount).isEqualTo(VOLUMES.size() * EXTENTS_PER_VOLUME);
    }

    /** Runs fio until two whole rounds have followed the damage. */
    private Future<?> repeat(final NbdPrograms programs, final String volume, final IntFunction<String> options) {
        final FutureTask<Integer> rounds = new FutureTask<>(() -> {
            int round = 0;
            for (int left = 2; left > 0; ) {
                left -= isAllDamaged.get() ? 1 : 0;
                programs.fio(programs.uri(volume), options.apply(++round));
            }
            return round;
        });
        Thread.ofPlatform().daemon().start(rounds);
        return rounds;
    }

    /** Reads each extent as often as it has replicas, because they take turns. Returns what still differs. */
    private static String readAndCompareReplicas(final BlockStore store) {
        try {
            for (final String volume : VOLUMES) {
                try (NbdClient client = new NbdClient(store.nbdPort(), volume)) {
                    for (int read = 0; read < EXTENTS_PER_VOLUME * REPLICAS; read++) {
                        client.read((long) (read / REPLICAS) * EXTENT_BYTES, EXTENT_BYTES);
                    }
                }
            }
            store.awaitConsistent();
            return difference(store);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String difference(final BlockStore store) throws IOException {
        try {
            store.requireSameReplicas();
            return "";
        } catch (final AssertionError different) {
            return different.toString();
        }
    }

    private static String health(final TlsCluster cluster) {
        return Cli.run("health", "--dir", cluster.fleet().root().toString()).out();
    }
}
