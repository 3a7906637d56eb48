package io.stowage.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.probe.Reading;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageTest {
    /** Public, because {@link Json} reads it from another package. */
    public record Row(int id, String state) {}

    private static Listing<Row> listing(final Row... rows) {
        return new Listing<>(
                List.of(rows),
                row -> Json.object("id", row.id(), "state", row.state()),
                List.of(Column.figure("ID", Row::id), Column.word("STATE", Row::state)),
                "nothing there");
    }

    @Test
    void shouldRenderRowsAsTextAndJson() {
        final Listing<Row> listing = listing(new Row(7, "HEALTHY"), new Row(1000, "LOST"));

        assertThat(listing.text(OutputStyle.PLAIN)).isEqualTo("   ID  STATE\n    7  HEALTHY\n 1000  LOST");
        assertThat(Json.page(listing.json()))
                .isEqualTo("[\n{\"id\":7,\"state\":\"HEALTHY\"},\n{\"id\":1000,\"state\":\"LOST\"}\n]");
    }

    @Test
    void shouldColourStatesIfColourIsEnabled() {
        assertThat(listing(new Row(1, "HEALTHY")).text(new OutputStyle(true, 80)))
                .contains("\033[32mHEALTHY\033[0m");
        assertThat(listing(new Row(1, "LOST")).text(new OutputStyle(true, 80))).contains("\033[31mLOST\033[0m");
    }

    @Test
    void shouldDropMinorColumnsOnANarrowTerminal() {
        final Listing<Row> listing = new Listing<>(
                List.of(new Row(7, "HEALTHY")),
                row -> Json.object("id", row.id()),
                List.of(
                        Column.figure("ID", Row::id),
                        Column.<Row>word("STATE", Row::state).optional(1),
                        Column.<Row>word("SOMETHING LONG", Row::state).optional(2)),
                "");

        assertThat(listing.text(OutputStyle.PLAIN)).isEqualTo(" ID  STATE    SOMETHING LONG\n  7  HEALTHY  HEALTHY");
        assertThat(listing.text(new OutputStyle(false, 28))).isEqualTo(listing.text(OutputStyle.PLAIN));
        assertThat(listing.text(new OutputStyle(false, 27)))
                .isEqualTo(" ID  STATE\n  7  HEALTHY\nnot shown: SOMETHING LONG; --wide shows all");
        assertThat(listing.text(new OutputStyle(false, 1)))
                .isEqualTo(" ID\n  7\nnot shown: STATE, SOMETHING LONG; --wide shows all");
    }

    @ParameterizedTest
    @CsvSource({"24 80, 80, 24", "50 213, 213, 50", "0 0, 80, 24", "1 1, 40, 10", "unknown, 80, 24"})
    void shouldParseTheTerminalSize(final String sttyOutput, final int width, final int height) {
        assertThat(ScreenSize.read(sttyOutput + "\n")).isEqualTo(new ScreenSize(width, height));
    }

    @Test
    void shouldRenderAnEmptyListing() {
        assertThat(listing().text(OutputStyle.PLAIN)).isEqualTo("nothing there");
        assertThat(Json.page(listing().json())).isEqualTo("[]");
    }

    @Test
    void shouldWriteValuesOfAllKinds() {
        final Object value = Json.object(
                "text",
                "a \"b\"\n",
                "long",
                Long.MAX_VALUE,
                "yes",
                true,
                "none",
                null,
                "list",
                Arrays.asList(1, null),
                "path",
                Path.of("/a/b"),
                "row",
                new Row(1, "x"),
                "measured",
                Reading.measured(5),
                "unavailable",
                Reading.unavailable("no permission"));

        assertThat(Json.line(value))
                .isEqualTo("{\"text\":\"a \\\"b\\\"\\n\",\"long\":9223372036854775807,\"yes\":true,\"none\":null,"
                        + "\"list\":[1,null],\"path\":\"/a/b\",\"row\":{\"id\":1,\"state\":\"x\"},\"measured\":5,"
                        + "\"unavailable\":{\"unavailable\":\"no permission\"}}");
    }
}
