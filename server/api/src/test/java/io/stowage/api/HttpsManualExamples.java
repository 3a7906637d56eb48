package io.stowage.api;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the examples in {@code docs/coding/https.md} unchanged, with a real shell and curl. */
record HttpsManualExamples(int port, Path ca, Path secrets) {
    private static final Path PAGE = Path.of("..", "..", "docs", "coding", "https.md");

    /** Returns the code blocks of {@code docs/coding/https.md} in the given language, concatenated. */
    static String codeBlocks(final String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    /**
     * Runs the shell examples of the HTTPS manual page and returns the lines that they print. Skips the test if curl is
     * missing.
     */
    List<String> runWithCurl() throws IOException {
        Subprocess.assumeInstalled("curl");
        return Subprocess.of("sh", "-ec", codeBlocks("sh"))
                .environment("SERVER", "https://localhost:" + port)
                .environment("CA", ca.toString())
                .environment("SECRETS", secrets.toString())
                .environment("no_proxy", "*")
                .runChecked()
                .lines()
                .toList();
    }
}
