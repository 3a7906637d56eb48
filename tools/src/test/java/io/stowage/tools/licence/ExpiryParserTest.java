package io.stowage.tools.licence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryParserTest {
    private static final long NOW_MS = Instant.parse("2027-01-31T10:00:00Z").toEpochMilli();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-12-31",
                " \u201C2027\u201312\u201331\u201D\u00A0",
                "\uFF12\uFF10\uFF12\uFF17-12-31",
                "2027/12/31",
                "20271231",
                "31.12.2027",
                "31/12/2027",
                "12/31/2027",
                "31 Dec 2027",
                "31-DEC-2027",
                "Dec. 31, 2027",
                "December 31st, 2027"
            })
    void shouldParseADateAsTheEndOfThatDay(final String text) {
        assertThat(Instant.ofEpochMilli(ExpiryParser.parse(text, NOW_MS))).isEqualTo("2027-12-31T23:59:59.999Z");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2027-12-31T18:00:05Z|2027-12-31T18:00:05Z",
                "2027-12-31T18:00:05.000Z|2027-12-31T18:00:05Z",
                "2027-12-31 18:00|2027-12-31T18:00:00Z",
                "2027-12-31 18:00 UTC|2027-12-31T18:00:00Z",
                "2027-12-31 18:00 +01:00|2027-12-31T17:00:00Z",
                "1 August 2027 9:30 -0500|2027-08-01T14:30:00Z",
                "3/3/2028|2028-03-03T23:59:59.999Z",
                "2d|2027-02-02T10:00:00Z",
                "in 2 weeks|2027-02-14T10:00:00Z",
                "1 month|2027-02-28T10:00:00Z",
                "+1y|2028-01-31T10:00:00Z",
                "1970-01-01 00:00|1970-01-01T00:00:00.001Z",
                "Never|1970-01-01T00:00:00Z"
            })
    void shouldReadTimesAndPeriods(final String text, final Instant expected) {
        assertThat(Instant.ofEpochMilli(ExpiryParser.parse(text, NOW_MS))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "01/02/2028|it may mean 2028-02-01 or 2028-01-02",
                "6m|minutes or months",
                "2027-02-30|not a valid date",
                "2027-12-31 25:00|not a valid date",
                "31.12.27|it is not a date",
                "2027-12-31 6:00 pm|it is not a date",
                "2027-12-31 18:00 CET|it is not a date",
                "2027|it is not a date",
                "-5d|it is not a date",
                "3 ages|it is not a date",
                "''|it is not a date"
            })
    void shouldRefuseAmbiguousAndInvalidInput(final String text, final String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExpiryParser.parse(text, NOW_MS))
                .withMessageContaining(message);
    }
}
