package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The headroom query's counts of losable domains must hold whichever domains are lost. Sizes are in segments. */
class LosableDomainsTest {
    private static final int REPLICAS = 3;

    private record Disk(int id, int node, int rack, int size, int held) {}

    private final MoveFixture fleet =
            new MoveFixture(new Limits(512, 512, 2, 4096, 2, 4096, 4096, 16), FeatureLevel.NEWEST);
    private final List<Disk> disks = new ArrayList<>();
    private int nodes;

    LosableDomainsTest() {
        fleet.setConfig(ConfigKey.HEADROOM_PROTECT_PPM, 0);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void shouldCountNoChunkIfOneNodeCannotRebuildItsOwn() {
        addNode(0, 100, 50, 50, 50);
        addNode(0, 100, 75, 75);
        addNode(0, 100, 50, 50, 50);

        final HeadroomReplyDecoder.RowsDecoder row = headroom();

        assertThat(row.lossMissingBytes()).isEqualTo(50 * EXTENT);
        assertThat(row.losableChunks()).isZero();
    }

    @Test
    void shouldCountNoRackIfASmallOneHasMostOfTheNodes() {
        addNode(0, 1000, 10);
        addNode(1, 1000, 10);
        addNode(2, 100, 5);
        addNode(2, 100, 5);

        assertThat(headroom().losableRacks()).isZero();
    }

    /** Each of three nodes needs a tenth of its chunks. The 3,000 chunks are too many to try every combination. */
    @ParameterizedTest
    @CsvSource({"300, 270, 270", "1000, 300, 900"})
    void shouldErrOnTheSafeSideForManyChunks(final int chunksPerNode, final int atLeast, final int truth) {
        for (int node = 0; node < REPLICAS; node++) {
            addNode(0, 10, IntStream.generate(() -> 1).limit(chunksPerNode).toArray());
        }

        assertThat((int) headroom().losableChunks()).isBetween(atLeast, truth);
    }

    /** No node can hold a segment of every extent, so every lost byte counts and the chunks' costs add up. */
    @Test
    void shouldCountExactlyInALargePoolOfEqualNodes() {
        for (int node = 0; node < 400; node++) {
            addNode(node, 10, 3, 3, 3, 3, 3);
        }

        assertThat(headroom().losableChunks()).isEqualTo(1400);
    }

    private static IntStream seeds() {
        return IntStream.rangeClosed(1, 150);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAgreeWithTryingEveryCombination(final int seed) {
        final Random random = new Random(seed);
        final int fullest = 1 + random.nextInt(9);
        for (int left = 3 + random.nextInt(4); left > 0; left--) {
            final int size = 10 << random.nextInt(3);
            final int chunks = 1 + random.nextInt(disks.size() < 8 ? 4 : 1);
            addNode(
                    random.nextInt(4),
                    size,
                    random.ints(chunks, 1, 1 + fullest)
                            .map(held -> held * REPLICAS % size)
                            .toArray());
        }
        if (disks.stream().allMatch(disk -> disk.held() == 0)) {
            addNode(0, 10, REPLICAS);
        }

        final HeadroomReplyDecoder.RowsDecoder row = headroom();

        assertThat(row.losableChunks()).as("chunks of %s", disks).isEqualTo(losable(Disk::id));
        assertThat(row.losableNodes()).as("nodes of %s", disks).isEqualTo(losable(Disk::node));
        assertThat(row.losableRacks()).as("racks of %s", disks).isEqualTo(losable(Disk::rack));
    }

    /** Returns one less than the fewest domains whose loss cannot be rebuilt. */
    private int losable(final ToIntFunction<Disk> domain) {
        final List<Integer> domains =
                disks.stream().map(domain::applyAsInt).distinct().toList();
        int fewestFatal = domains.size();
        for (int lost = 0; lost < 1 << domains.size(); lost++) {
            final int lostBits = lost;
            if (Integer.bitCount(lost) < fewestFatal
                    && !fitsOn(disks.stream()
                            .filter(disk -> (lostBits >> domains.indexOf(domain.applyAsInt(disk)) & 1) == 0)
                            .toList())) {
                fewestFatal = Integer.bitCount(lost);
            }
        }
        return Math.max(0, fewestFatal - 1);
    }

    private boolean fitsOn(final List<Disk> remaining) {
        final long heldBytes = disks.stream().mapToLong(Disk::held).sum() * EXTENT;
        final Map<Integer, Long> nodeBytes = new HashMap<>();
        remaining.forEach(disk -> nodeBytes.merge(disk.node(), disk.size() * EXTENT, Long::sum));
        final long fittingBytes = nodeBytes.values().stream()
                .mapToLong(bytes -> Math.min(bytes, Math.ceilDiv(heldBytes, REPLICAS)))
                .sum();
        return nodeBytes.size() >= REPLICAS && fittingBytes >= heldBytes;
    }

    /** Adds a node with one chunk of {@code size} for each entry of {@code held}. */
    private void addNode(final int rack, final int size, final int... held) {
        final String ip = "10.0." + ++nodes / 250 + "." + (nodes % 250 + 1);
        fleet.registerNode(ip, "n" + nodes, "z", "r" + rack);
        for (int i = 0; i < held.length; i++) {
            fleet.registerChunk(ip, 10_000 + i);
            final int id = fleet.chunk();
            fleet.keepAlive(id, 1, -1, size * EXTENT, 0);
            fleet.held.put(id, held[i]);
            disks.add(new Disk(id, nodes, rack, size, held[i]));
        }
    }

    private HeadroomReplyDecoder.RowsDecoder headroom() {
        fleet.report();
        fleet.local.submit(
                fleet.local.begin(new HeadroomQueryEncoder(), fleet.operator()).encodedLength());
        return fleet.local.reply(new HeadroomReplyDecoder()).rows().next();
    }
}
