package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.PlacementCheckQueryEncoder;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the query that checks prefetched placements, as a client other than the keeper would send it. */
class PlacementCheckTest {
    private static ResultCode check(final EngineFixture fixture, final int width, final int... chunks) {
        return checkFor(0, fixture, width, chunks);
    }

    private static List<Integer> rejected(final EngineFixture fixture) {
        final List<Integer> rejected = new ArrayList<>();
        fixture.local.reply(new PlacementCheckReplyDecoder()).rejected().forEach(row -> rejected.add(row.placement()));
        return rejected;
    }

    private static ResultCode checkFor(
            final int localNode, final EngineFixture fixture, final int width, final int... chunks) {
        final PlacementCheckQueryEncoder query = fixture.local
                .begin(new PlacementCheckQueryEncoder(), fixture.em(1, 1))
                .segmentBytes(EXTENT)
                .localNode(localNode)
                .segments((short) width);
        final PlacementCheckQueryEncoder.ChunksEncoder rows = query.chunksCount(chunks.length);
        Arrays.stream(chunks).forEach(chunk -> rows.next().chunk(chunk));
        return fixture.local.submit(query.encodedLength());
    }

    @Test
    void shouldRejectBrokenHardRulesAndChangeNothing() {
        try (EngineFixture fixture = new EngineFixture()) {
            for (int node = 1; node <= 3; node++) {
                fixture.healthyChunk(node, 100 * EXTENT);
            }
            fixture.maintenance(3, true);
            final long hash = fixture.engine.stateHash();

            assertThat(check(fixture, 2, 1, 2, 1, 1, 1, 3, 99, 2, 0, 1, 2, 1)).isEqualTo(ResultCode.OK);

            assertThat(rejected(fixture)).containsExactly(1, 2, 3, 4);
            assertThat(fixture.engine.stateHash()).isEqualTo(hash);
        }
    }

    @ParameterizedTest
    @CsvSource({"6, false", "7, true"})
    void shouldKeepOnlyOneSegmentOnTheLocalNodeForLocality(final int level, final boolean isRejected) {
        try (EngineFixture fixture = new EngineFixture(level)) {
            fixture.setConfig(ConfigKey.MIN_SPREAD, 0);
            final int local = fixture.healthyChunk(1, 100 * EXTENT);
            fixture.registerChunk("10.0.0.2", 10_001);
            final int neighbour = fixture.chunk();
            fixture.keepAlive(neighbour, 1, -1, 100 * EXTENT, 0);
            final int remote = fixture.healthyChunk(2, 100 * EXTENT);
            fixture.healthyChunk(3, 100 * EXTENT);

            assertThat(checkFor(1, fixture, 2, local, neighbour, local, remote, remote, local))
                    .isEqualTo(ResultCode.OK);

            assertThat(rejected(fixture)).isEqualTo(isRejected ? List.of(0) : List.of());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "4, 2, 2, NOT_AVAILABLE",
        "5, 0, 2, BAD_RESILIENCY",
        "5, 200, 200, BAD_RESILIENCY",
        "5, 2, 3, BAD_SIZE",
        "5, 1, 1025, TOO_MANY_ITEMS",
        "5, 1, 1024, NONE",
        "5, 3, 0, NONE"
    })
    void shouldCheckTheQueryItself(final int level, final int width, final int chunks, final Reason reason) {
        try (EngineFixture fixture = new EngineFixture(level)) {
            check(fixture, width, new int[chunks]);

            assertThat(new ReplyHeaderDecoder()
                            .wrap(fixture.local.reply(), MessageHeaderDecoder.ENCODED_LENGTH)
                            .reason())
                    .isEqualTo(reason);
        }
    }
}
