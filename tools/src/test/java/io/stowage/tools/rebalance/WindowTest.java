package io.stowage.tools.rebalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.stowage.common.status.Window;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowTest {
    private static final Instant WINTER = Instant.parse("2026-01-15T12:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            22:00-06:00                        | 22:00-06:00 UTC
            22 to 6                            | 22:00-06:00 UTC
            2230\u20130600 utc                 | 22:30-06:00 UTC
            10 pm - 12:30am UTC-5              | 22:00-00:30 UTC-05:00
            Sat,Sun                            | Sat,Sun 00:00-24:00 UTC
            weekends +05:30                    | Sat,Sun 00:00-24:00 UTC+05:30
            20:00-24:00 Friday-mon             | Mon,Fri,Sat,Sun 20:00-24:00 UTC
            mon-fri, 1-5 europe/berlin         | Mon,Tue,Wed,Thu,Fri 01:00-05:00 UTC+01:00
            daily 00:00-24:00 Asia/Tokyo       | always
            Always                             | always
            """)
    void shouldParseCommonNotationsAndItsOwnOutput(final String typed, final String canonical) {
        assertThat(read(typed).text()).isEqualTo(canonical);
        assertThat(read(canonical)).isEqualTo(read(typed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            25:00-06:00        | an invalid time of day
            22:60-06:00        | an invalid time of day
            13pm-2am           | an invalid time of day
            9-5pm              | after both times
            22:00              | not a time range, day or time zone
            1-2 3-4            | one time range
            mon-frx            | not a time range, day or time zone
            1-2 UTC+19         | not a time range, day or time zone
            1-2 UTC +01:00     | one time zone
            Europe/Berlin      | hours or days are missing
            never              | stowage rebalance pause
            """)
    void shouldExplainAnInvalidWindow(final String typed, final String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> read(typed)).withMessageContaining(message);
    }

    @Test
    void shouldWarnThatDaylightSavingTimeShiftsTheWindow() {
        final Window window = read("22:00-06:00 Europe/Berlin");

        assertThat(window.summerTime(ZoneId.of("Europe/Berlin"), WINTER))
                .contains("keeps UTC+01:00", "From 2026-03-29 on this window is 23:00-07:00 in Europe/Berlin");
        assertThat(window.summerTime(ZoneOffset.ofHours(1), WINTER)).isEmpty();
    }

    private static Window read(final String text) {
        final ParsedWindow typed = ParsedWindow.parse(text);
        return typed.window().in(Objects.requireNonNullElse(typed.zone(), ZoneOffset.UTC), WINTER);
    }
}
