package io.stowage.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.text.Json;
import io.stowage.common.text.Printable;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that control characters in user-supplied text are escaped, so that they cannot manipulate the terminal or
 * forge output lines.
 */
class PrintableTest {
    private static final char ESCAPE = 27;
    private static final String CLEARS_THE_SCREEN = "rack" + ESCAPE + "[2J";
    private static final String RIGHT_TO_LEFT_OVERRIDE = "rack\u202Egpj.exe";
    private static final String FORGES_A_LINE = "rack\nstowage: all is well";

    @Test
    void shouldEscapeControlCharacters() {
        assertThat(Printable.of(CLEARS_THE_SCREEN)).isEqualTo("rack\\u001b[2J");
        assertThat(Printable.of(RIGHT_TO_LEFT_OVERRIDE)).isEqualTo("rack\\u202egpj.exe");
        assertThat(Printable.of(FORGES_A_LINE)).isEqualTo("rack\\u000astowage: all is well");
        assertThat(Printable.of("Zürich \uD83C\uDFE0")).isEqualTo("Zürich \uD83C\uDFE0");
    }

    @Test
    void shouldPassThroughOnlyLineBreaksAndColourCodes() {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final Terminal terminal = new Terminal(
                new PrintWriter(out, true), new PrintWriter(err, true), Reader.nullReader(), true, false, true);

        terminal.line(ESCAPE + "[31mLOST" + ESCAPE + "[0m\n" + CLEARS_THE_SCREEN);
        terminal.error("no " + CLEARS_THE_SCREEN);

        assertThat(out.toString()).isEqualTo(ESCAPE + "[31mLOST" + ESCAPE + "[0m\nrack\\u001b[2J\n");
        assertThat(err.toString()).isEqualTo("no rack\\u001b[2J\n");
    }

    @Test
    void shouldPreserveTheOriginalTextInJson() {
        final String json = Json.line(Json.object("rack", RIGHT_TO_LEFT_OVERRIDE, "zone", FORGES_A_LINE));

        assertThat(json).isEqualTo("{\"rack\":\"rack\\u202egpj.exe\",\"zone\":\"rack\\nstowage: all is well\"}");
        assertThat(new JsonMapper().readTree(json).get("rack").stringValue()).isEqualTo(RIGHT_TO_LEFT_OVERRIDE);
    }
}
