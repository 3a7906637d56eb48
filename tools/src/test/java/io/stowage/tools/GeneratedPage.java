package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A reference page with a written introduction and a generated remainder. */
public final class GeneratedPage {
    private static final String MARKER_END = "Do not edit below this line. -->\n";

    private GeneratedPage() {}

    /** Compares the generated part with the code; {@code WRITE_REFERENCE=yes} in the environment rewrites it first. */
    public static void assertUpToDate(final String name, final CharSequence generated) throws IOException {
        final Path page = Path.of("..", "docs", "reference", name);
        final String text = Files.readString(page);
        assertThat(text).contains(MARKER_END);
        final int start = text.indexOf(MARKER_END) + MARKER_END.length();
        if (System.getenv("WRITE_REFERENCE") != null) {
            Files.writeString(page, text.substring(0, start) + generated);
        }
        assertThat(Files.readString(page).substring(start))
                .as("%s is out of date; run this test with WRITE_REFERENCE=yes and review the difference", page)
                .isEqualTo(generated.toString());
    }
}
