package io.stowage.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests parsing of sizes, durations, shares and counts, whether typed or pasted from web pages, spreadsheets or command
 * output.
 */
class QuantityTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            256MiB          | 268435456
            256 mib         | 268435456
            256M            | 268435456
            256Mi           | 268435456
            256MB           | 256000000
            256 mb          | 256000000
            4k              | 4096
            4KB             | 4000
            4 kB            | 4000
            2 gibibytes     | 2147483648
            2 Gigabytes     | 2000000000
            1.5 GiB         | 1610612736
            1,5 GiB         | 1610612736
            0,125GiB        | 134217728
            .5 KiB          | 512
            1e9             | 1000000000
            1E              | 1152921504606846976
            268,435,456     | 268435456
            268.435.456     | 268435456
            268'435'456     | 268435456
            1,234.5 KiB     | 1264128
            1.234,5 KiB     | 1264128
            4,096           | 4096
            4,096 B         | 4096
            "256MiB"        | 268435456
            \u201C256 MiB\u201D | 268435456
            \u201E256 MiB\u201C | 268435456
            256\u00A0MiB    | 268435456
            256\u202FMiB    | 268435456
            \uFF12\uFF15\uFF16MiB | 268435456
            \uFEFF256MiB\u200B | 268435456
            """)
    void shouldReadSizes(final String text, final long bytes) {
        assertThat(Quantity.SIZE.read(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            300             | 300
            300ms           | 300
            15 S            | 15000
            15 sec          | 15000
            5m              | 300000
            5 Min           | 300000
            5 min 0 s       | 300000
            5min30s         | 330000
            1h              | 3600000
            1 h 30 min      | 5400000
            2 d 4 h         | 187200000
            1 week          | 604800000
            1.5s            | 1500
            1,5 s           | 1500
            300,000         | 300000
            """)
    void shouldReadTimes(final String text, final long ms) {
        assertThat(Quantity.TIME.read(text)).isEqualTo(ms * 1_000_000);
    }

    @Test
    void shouldUseTheDefaultUnitForATimeWithoutOne() {
        assertThat(Quantity.TIME.read("5", "min")).isEqualTo(300_000_000_000L);
        assertThat(Quantity.TIME.read("5s", "min")).isEqualTo(5_000_000_000L);
        assertThat(Quantity.TIME.read("250 \u00B5s", "min")).isEqualTo(250_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            85              | 85
            85%             | 850000
            85 %            | 850000
            7,5 %           | 75000
            0.0085 %        | 85
            85 percent      | 850000
            8\u2030         | 8000
            85\uFF05        | 850000
            12,345          | 12345
            """)
    void shouldReadShares(final String text, final long ppm) {
        assertThat(Quantity.SHARE.read(text)).isEqualTo(ppm);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            COUNT | 10.5        | it is not a whole number
            COUNT | 1.000       | it may mean 1000 or 1; write one of them
            SIZE  | 512.000 B   | it may mean 512000 or 512; write one of them
            SHARE | 850.000     | it may mean 850000 or 850; write one of them
            TIME  | 1.500       | it may mean 1500 or 1.5; write one of them
            COUNT | 5 6         | it is not a whole number
            COUNT | 5k          | it is not a whole number
            COUNT | 1,2,3       | it is not a whole number
            COUNT | 10\u00B2    | it is not a whole number
            COUNT | 1e99        | it is too large
            COUNT | 1e999999999 | it is not a whole number
            SIZE  | ''          | it is not a size; write it like 256MiB or 1.5 TiB
            SIZE  | much        | it is not a size; write it like 256MiB or 1.5 TiB
            SIZE  | 1.5         | it is not a size; write it like 256MiB or 1.5 TiB
            SIZE  | 1,234 GiB   | it may mean 1234 or 1.234; write one of them
            SIZE  | 1 GiB 1 MiB | it is not a size; write it like 256MiB or 1.5 TiB
            SIZE  | \u22125 MiB | it is below 0
            SIZE  | 9 EiB       | it is too large
            SHARE | 0.85        | it is not a share; write it like 85%
            TIME  | 5 parsecs   | it is not a time; write it like 15s, 500ms or 5min
            TIME  | 5 min 30    | it is not a time; write it like 15s, 500ms or 5min
            TIME  | 5 s - 3 s   | it is not a time; write it like 15s, 500ms or 5min
            TIME  | 1:30        | it is not a time; write it like 15s, 500ms or 5min
            TIME  | \u20135 s   | it is below 0
            """)
    void shouldExplainInvalidInput(final Quantity quantity, final String text, final String message) {
        assertThatThrownBy(() -> quantity.read(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @CsvSource({
        "SHARE, 85, 900000, 85 %",
        "SHARE, 850000, 900000, ''",
        "SHARE, 85 ppm, 900000, ''",
        "TIME, 300, 300000000000, 300 s",
        "TIME, 5, 300000000000, 5 min",
        "TIME, 5, 10000000000, 5 s",
        "TIME, 5ms, 10000000000, ''",
        "TIME, 1000, 10000000000, ''",
        "TIME, 5, 0, ''",
        "TIME, 10000000000000, 10000000000, ''",
        "TIME, 999999999999999999, 10000000000, ''",
        "TIME, 5000000, 5000000000000000, 5000000 s",
        "SIZE, 100, 268435456, 100 MiB",
        "SIZE, 1048576, 268435456, ''",
        "COUNT, 1, 1000000, ''"
    })
    void shouldSuggestAMissingUnit(
            final Quantity quantity, final String text, final long typical, final String suggestion) {
        assertThat(quantity.suggestUnit(text, typical)).isEqualTo(suggestion);
    }
}
