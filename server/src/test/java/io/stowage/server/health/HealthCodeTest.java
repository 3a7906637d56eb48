package io.stowage.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the manual's table of health codes matches {@code HealthCode}. Set {@code WRITE_REFERENCE=yes} in the
 * environment to regenerate the table.
 */
class HealthCodeTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "health.md");
    private static final String HEAD = "| code | level | means | what helps |\n| --- | --- | --- | --- |\n";

    @Test
    void shouldDocumentEveryCode() throws IOException {
        final String table =
                HEAD + Stream.of(HealthCode.values()).map(HealthCodeTest::row).collect(Collectors.joining());

        final String page = Files.readString(PAGE);
        final String introduction = page.contains(HEAD) ? page.substring(0, page.indexOf(HEAD)) : page;
        if (System.getenv("WRITE_REFERENCE") != null) {
            Files.writeString(PAGE, introduction + table);
        }
        assertThat(page.substring(introduction.length()))
                .as(
                        "docs/reference/health.md does not list the codes that there are; run this test with WRITE_REFERENCE=yes")
                .isEqualTo(table);
    }

    private static String row(final HealthCode code) {
        final String levels = code.levels().stream().map(Level::toString).collect(Collectors.joining(", "));
        return "| `" + code + "` | " + levels + " | " + code.meaning() + " | "
                + code.hint().replaceAll("'(stowage [^']*)'", "`$1`") + " |\n";
    }
}
