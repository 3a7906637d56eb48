package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Three concurrent workloads that write and verify a volume each of a {@link BlockStore}, in rounds: fio, qemu-io, and
 * a file system image that is copied to the volume and back.
 */
public final class VolumeWorkloads implements AutoCloseable {
    /** The total number of extents in the three volumes. */
    public static final int EXTENTS = 6 + 6 + 2;

    private static final List<String> PROGRAMS =
            List.of("fio", "qemu-io", "qemu-img", "qemu-nbd", "nbdcopy", "mke2fs", "e2fsck");
    private static final int PATTERN_BYTES = 24 << 20;

    private final Path root;
    private final byte[] patterns = new byte[PATTERN_BYTES];
    private final CountDownLatch end = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<Integer>> workloads = new ArrayList<>();
    private final NbdPrograms programs;
    private final String relay;

    private interface Round {
        void run(Random random) throws IOException, InterruptedException;
    }

    public VolumeWorkloads(final Path root, final BlockStore store, final long seed) throws IOException {
        this.root = root;
        programs = new NbdPrograms(root, store);
        store.request("PUT", "/fio/24M");
        store.request("PUT", "/patterns/24M/thick");
        store.request("PUT", "/image/8M");
        relay = programs.relay("fio");
        workloads.add(threads.submit(rounds(this::verifyWithFio, seed, 0)));
        workloads.add(threads.submit(rounds(this::writePatterns, seed + 1, 2)));
        workloads.add(threads.submit(rounds(this::copyAFileSystem, seed + 2, 8)));
    }

    /** Returns the required programs that are not installed. */
    static List<String> missingPrograms() {
        return PROGRAMS.stream()
                .filter(name -> NbdPrograms.find(name).isEmpty())
                .toList();
    }

    /** Rethrows the failure of any workload that has stopped. */
    public void requireNoFailure() throws InterruptedException, ExecutionException {
        for (final Future<Integer> user : workloads) {
            if (user.isDone()) {
                user.get();
            }
        }
    }

    /**
     * Lets each workload finish its round, and verifies the whole qemu-io volume. Returns the number of rounds that
     * each workload ran.
     */
    public List<Integer> finish() throws InterruptedException, ExecutionException, IOException {
        end.countDown();
        final List<Integer> rounds = new ArrayList<>();
        for (final Future<Integer> user : workloads) {
            rounds.add(user.get());
        }
        final Path copy = root.resolve("patterns.copy");
        programs.run("nbdcopy", programs.uri("patterns"), copy.toString());
        assertThat(Arrays.mismatch(Files.readAllBytes(copy), patterns))
                .as("first wrong byte")
                .isNegative();
        return rounds;
    }

    /**
     * Runs fio on the first block of each extent of a volume. {@code mode} is the fio option that selects writing or
     * verifying.
     */
    void touchEachExtent(final String volume, final int extents, final String mode)
            throws IOException, InterruptedException {
        programs.run(
                "fio",
                "--name=" + volume,
                "--ioengine=nbd",
                "--uri=" + programs.uri(volume),
                "--rw=write:4092k",
                "--bs=4k",
                "--size=" + 4 * extents + "m",
                "--io_size=" + 4 * extents + "k",
                "--verify=crc32c",
                "--verify_fatal=1",
                "--verify_state_save=0",
                mode);
    }

    private Callable<Integer> rounds(final Round round, final long seed, final int pauseSeconds) {
        return () -> {
            final Random random = new Random(seed);
            int rounds = 0;
            do {
                round.run(random);
                rounds++;
            } while (!end.await(pauseSeconds, TimeUnit.SECONDS));
            return rounds;
        };
    }

    private void verifyWithFio(final Random random) throws IOException, InterruptedException {
        programs.run(
                "fio",
                "--name=verify",
                "--ioengine=nbd",
                "--uri=" + relay,
                "--rw=randwrite",
                "--bs=32k",
                "--size=24m",
                "--io_size=4m",
                "--rate_iops=25",
                "--randseed=" + random.nextInt(1 << 30),
                "--verify=crc32c",
                "--verify_fatal=1",
                "--verify_state_save=0");
    }

    /**
     * Writes byte patterns at unaligned offsets, also across extent boundaries, and verifies random ranges, which any
     * earlier round may have written.
     */
    private void writePatterns(final Random random) throws IOException, InterruptedException {
        final List<String> command =
                new ArrayList<>(List.of("qemu-io", "--image-opts", programs.imageOptions("patterns")));
        for (int i = 0; i < 6; i++) {
            final int length = 1 + random.nextInt(200_000);
            final int offset = random.nextInt(PATTERN_BYTES - length);
            final int pattern = 1 + random.nextInt(255);
            Arrays.fill(patterns, offset, offset + length, (byte) pattern);
            command.addAll(List.of("-c", "write -q -P " + pattern + " " + offset + " " + length));

            final int from = random.nextInt(PATTERN_BYTES);
            int to = from;
            while (to < PATTERN_BYTES && to - from < 200_000 && patterns[to] == patterns[from]) {
                to++;
            }
            command.addAll(
                    List.of("-c", "read -q -P " + Byte.toUnsignedInt(patterns[from]) + " " + from + " " + (to - from)));
        }
        assertThat(programs.run(command.toArray(String[]::new))).isEmpty();
    }

    private void copyAFileSystem(final Random random) throws IOException, InterruptedException {
        final Path files = Files.createDirectories(root.resolve("files"));
        final byte[] bytes = new byte[500_000];
        random.nextBytes(bytes);
        Files.write(files.resolve("file" + random.nextInt(8)), bytes);
        final Path original = root.resolve("there.img");
        final Path readBack = root.resolve("back.img");
        Files.deleteIfExists(original);
        programs.run("mke2fs", "-q", "-t", "ext4", "-d", files.toString(), original.toString(), "8M");
        programs.run(
                "qemu-img",
                "convert",
                "-n",
                "-f",
                "raw",
                original.toString(),
                "--target-image-opts",
                programs.imageOptions("image"));
        programs.run(
                "qemu-img",
                "convert",
                "--image-opts",
                programs.imageOptions("image"),
                "-O",
                "raw",
                readBack.toString());
        assertThat(Files.mismatch(original, readBack)).as("first wrong byte").isNegative();
        programs.run("e2fsck", "-fn", readBack.toString());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        programs.close();
    }
}
