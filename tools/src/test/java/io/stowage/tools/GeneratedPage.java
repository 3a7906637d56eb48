package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks or regenerates the generated part of a reference page, which follows its introduction and a marker line. */
public final class GeneratedPage {
    private static final String MARKER_END = "Do not edit below this line. -->\n";

    private GeneratedPage() {}

    /**
     * Asserts that the generated part of the named page in {@code docs/reference} equals {@code generated}. With
     * {@code WRITE_REFERENCE=yes} in the environment, rewrites that part first.
     */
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
