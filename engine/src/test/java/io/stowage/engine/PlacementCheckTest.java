package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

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
        final PlacementCheckQueryEncoder query = fixture.local
                .begin(new PlacementCheckQueryEncoder(), fixture.em(1, 1))
                .segmentBytes(EXTENT)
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

            final List<Integer> rejected = new ArrayList<>();
            fixture.local
                    .reply(new PlacementCheckReplyDecoder())
                    .rejected()
                    .forEach(row -> rejected.add(row.placement()));
            assertThat(rejected).containsExactly(1, 2, 3, 4);
            assertThat(fixture.engine.stateHash()).isEqualTo(hash);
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
