package io.stowage.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ResultTextTest {
    @ParameterizedTest
    @EnumSource(Reason.class)
    void shouldExplainEveryReasonInOneLine(final Reason reason) {
        final String text = ResultText.of(ResultCode.CONFLICT, reason, 3, 4);
        assertThat(text)
                .isNotBlank()
                .doesNotContain("\n")
                .doesNotContain("cannot explain")
                .doesNotEndWith(".");
    }

    @ParameterizedTest
    @EnumSource(ResultCode.class)
    void shouldExplainEveryResultInOneLine(final ResultCode result) {
        assertThat(ResultText.of(result, Reason.NONE, 0, 0))
                .isNotBlank()
                .doesNotContain("\n")
                .doesNotEndWith(".");
    }

    @Test
    void shouldRoundSizesUnlessThatHidesTheDifference() {
        assertThat(ResultText.of(ResultCode.NO_SPACE, Reason.REBUILD_HEADROOM, 200L << 20, 3L << 29))
                .startsWith("an extent needs 1.5 GiB, but new data may use only 200 MiB more: ");
        assertThat(ResultText.of(ResultCode.CONFLICT, Reason.NOT_RESERVED, 1 << 28, (1 << 28) + 1))
                .startsWith("only 268,435,456 bytes are reserved but 268,435,457 bytes would be");
    }

    @Test
    void shouldNotPresentTheSegmentCountOfAReportRowAsALimit() {
        // The engine returns the row's segments and bytes when only one of them, or of its rx pair, is zero.
        for (final long[] row : new long[][] {{1, 0}, {0, 4096}, {1, 4096}, {0, 0}}) {
            assertThat(ResultText.of(ResultCode.MALFORMED, Reason.BAD_SIZE, row[0], row[1]))
                    .doesNotContain("at most")
                    .contains("segments and bytes must both be zero or both be positive");
        }
        assertThat(ResultText.of(ResultCode.MALFORMED, Reason.BAD_SIZE, 1L << 48, -1))
                .endsWith("at most " + (1L << 48));
    }

    @Test
    void shouldIncludeExpectedAndFoundValues() {
        assertThat(ResultText.of(ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, 9, 8))
                .isEqualTo("incarnation 8 is older than the current 9; stop it, or restart it with a higher one");
        assertThat(ResultText.of(ResultCode.CONFLICT, Reason.NODE_HAS_CHUNKS, 0, 3))
                .isEqualTo("the node still has 3 chunks; remove them first");
        assertThat(ResultText.of(ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_EXPIRED, 0, 0))
                .isEqualTo("the licence has expired; renew it");
        assertThat(ResultText.of(ResultCode.LICENCE_EXCEEDED, Reason.LICENCE_EXPIRED, 0, 1_000))
                .isEqualTo("the licence expired at 1970-01-01T00:00:01Z; renew it");
        assertThat(ResultText.of(ResultCode.MALFORMED, Reason.PROTOCOL_VERSION, 1 << 16, 2 << 8))
                .isEqualTo(
                        "protocol version 0.2.0 is incompatible with the server's 1.0.0; use builds of the same major version");
        assertThat(ResultText.of(ResultCode.MALFORMED, Reason.BAD_RESILIENCY, 32, 33))
                .isEqualTo("an extent of 33 segments, including existing ones, exceeds the limit of 32; ask for fewer");
        assertThat(ResultText.of(ResultCode.MALFORMED, Reason.BAD_RESILIENCY, 32, 3))
                .isEqualTo("the resiliency is not valid; specify either replicas or data and parity shards, with at"
                        + " most 32 segments in total");
        assertThat(ResultText.of(ResultCode.UNKNOWN_CHUNK, Reason.UNKNOWN_CHUNK_IN_ROW, 0, 99))
                .isEqualTo("chunk 99 is unknown; list the chunks, and omit this one");
        assertThat(ResultText.of(ResultCode.NO_SPACE, Reason.NONE, 0, 0))
                .isEqualTo("too few chunks have enough free space; ask for less or add space");
    }
}
