package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.server.datagram.FuzzedDatagrams;
import io.stowage.server.encryption.FuzzedEnvelopes;
import io.stowage.server.relay.FuzzedBatches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the fuzz targets on their corpus (golden files, valid frames and earlier findings), and on a fixed number of
 * seeded mutations of it. {@code .ci/faults fuzz} runs the fuzzer itself.
 */
@Timeout(300)
@Tag("slow")
class FuzzRegressionTest {
    private static final int MUTATIONS = Integer.getInteger("tests.faults.fuzz-changes", 2_000);
    private static final int FILE_MUTATIONS = MUTATIONS / 10;
    private static final Path GOLDEN_JOURNAL =
            Path.of("src/test/resources/io/stowage/server/journal/golden/v1/journal/run-0000000000/19700101F.cq4");
    private static final Path GOLDEN_FRAMES = Path.of("../codecs/src/test/resources/golden/v1");
    private static final Path FINDINGS = Path.of("src/test/resources/io/stowage/server/fuzz");

    @TempDir
    private Path scratch;

    @Test
    void shouldSurviveArbitraryCommands() throws IOException {
        final List<byte[]> corpus = new ArrayList<>(savedFindings("commands"));
        corpus.add(FuzzedCommands.encodeInput(goodFrames().toArray(UnsafeBuffer[]::new)));
        run(corpus, MUTATIONS, FuzzedCommands::fuzzerTestOneInput);
    }

    @Test
    void shouldAcceptNoUnauthenticatedDatagram() throws IOException {
        final List<byte[]> corpus = new ArrayList<>(savedFindings("datagrams"));
        corpus.addAll(FuzzedDatagrams.corpus());
        run(corpus, MUTATIONS, FuzzedDatagrams::fuzzerTestOneInput);
    }

    @Test
    void shouldAcceptNoAlteredEnvelope() throws IOException {
        final List<byte[]> corpus = new ArrayList<>(savedFindings("envelopes"));
        corpus.addAll(FuzzedEnvelopes.corpus());

        run(corpus, FILE_MUTATIONS, FuzzedEnvelopes::fuzzerTestOneInput);
    }

    @Test
    void shouldUnpackOrDropAnyBatch() throws IOException {
        final List<byte[]> corpus = new ArrayList<>(savedFindings("batches"));
        corpus.add(FuzzedBatches.example());

        run(corpus, MUTATIONS, FuzzedBatches::fuzzerTestOneInput);
    }

    @Test
    void shouldRecoverOrRefuseAnyJournal() throws IOException {
        final List<byte[]> corpus = new ArrayList<>(savedFindings("journal"));
        final byte[] golden = Files.readAllBytes(GOLDEN_JOURNAL);
        final int usedEnd = JournalRegions.of(golden).usedEnd();
        final byte[] seed = new byte[1 + usedEnd];
        System.arraycopy(golden, 0, seed, 1, usedEnd);
        corpus.add(seed.clone());
        seed[0] = 1;
        corpus.add(seed);
        run(corpus, FILE_MUTATIONS, FuzzedJournal::fuzzerTestOneInput);
    }

    @Test
    void shouldLoadOrRefuseAnySnapshot() throws IOException {
        final DataImage image = DataImage.of(scratch.resolve("server"), 4, true);
        final Path file = image.files().stream()
                .filter(path -> path.startsWith("snapshots"))
                .findFirst()
                .orElseThrow();
        final List<byte[]> corpus = new ArrayList<>(savedFindings("snapshot"));
        corpus.add(image.bytes(file));
        run(corpus, FILE_MUTATIONS, FuzzedSnapshot::fuzzerTestOneInput);
    }

    private static void run(final List<byte[]> corpus, final int mutations, final Consumer<byte[]> target) {
        assertThat(corpus).isNotEmpty();
        final long seed = Long.getLong("tests.seed", 20_261_127L);
        final SplittableRandom random = new SplittableRandom(seed);
        corpus.forEach(input -> run(input, target, seed));
        for (int i = 0; i < mutations; i++) {
            run(mutate(random, corpus.get(random.nextInt(corpus.size()))), target, seed);
        }
    }

    private static void run(final byte[] input, final Consumer<byte[]> target, final long seed) {
        try {
            target.accept(input);
        } catch (final RuntimeException | Error e) {
            throw new AssertionError(
                    "seed " + seed + ", input " + HexFormat.of().formatHex(input), e);
        }
    }

    /**
     * Returns a copy with up to four mutations: a bit flip, a random byte, a run of 0x00 or 0xFF, a truncation, or a
     * copied range.
     */
    private static byte[] mutate(final SplittableRandom random, final byte[] good) {
        byte[] bytes = good.clone();
        for (int mutations = 1 + random.nextInt(4); mutations > 0 && bytes.length > 8; mutations--) {
            final int at = random.nextInt(bytes.length - 8);
            switch (random.nextInt(5)) {
                case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> bytes[at] = (byte) random.nextInt(256);
                case 2 -> Arrays.fill(bytes, at, at + 1 + random.nextInt(8), (byte) (random.nextBoolean() ? 0 : 0xFF));
                case 3 -> bytes = Arrays.copyOf(bytes, at + 1);
                default -> System.arraycopy(bytes, random.nextInt(bytes.length - 8), bytes, at, 8);
            }
        }
        return bytes;
    }

    private static List<UnsafeBuffer> goodFrames() throws IOException {
        final FrameBuilder frames = new FrameBuilder().as(new UUID(1, 2), Role.OPERATOR, 1);
        final List<UnsafeBuffer> good = new ArrayList<>(List.of(
                frames.registerNode("10.0.0.1", "n1"),
                frames.registerChunk("10.0.0.1", 10_201),
                frames.keepAlive(1),
                frames.connectEm(),
                frames.statusQuery(),
                frames.stateHashQuery()));
        try (Stream<Path> files = Files.list(GOLDEN_FRAMES)) {
            for (final Path file : files.sorted().toList()) {
                final String hex = Files.readString(file).replaceAll("#.*|\\s", "");
                good.add(new UnsafeBuffer(HexFormat.of().parseHex(hex)));
            }
        }
        return good;
    }

    private static List<byte[]> savedFindings(final String target) throws IOException {
        final Path directory = FINDINGS.resolve(target);
        final List<byte[]> inputs = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                for (final Path file : files.sorted().toList()) {
                    inputs.add(Files.readAllBytes(file));
                }
            }
        }
        return inputs;
    }
}
