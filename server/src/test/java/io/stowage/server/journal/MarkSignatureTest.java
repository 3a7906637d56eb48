package io.stowage.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkSignatureTest {
    private final MarkFile mark = new MarkFile(1, 1, 1, 0, 0, MarkFile.NOT_CLOSED);

    /**
     * File timestamps have a resolution of several milliseconds, so an immediate copy could have the same ones as the
     * original.
     */
    @Test
    void shouldDetectCopyMadeImmediatelyAfterSigning(@TempDir final Path original) throws IOException {
        mark.write(original, false);
        for (int round = 0; round < 50; round++) {
            final Path copy = Files.createDirectory(original.resolve("copy" + round));

            MarkSignature.sign(original);
            for (final String name : List.of(JournalFiles.STAMP_FILE, JournalFiles.MARK_FILE)) {
                Files.copy(original.resolve(name), copy.resolve(name));
            }

            assertThat(MarkSignature.isCopy(copy, mark)).as("round %d", round).isTrue();
            assertThat(MarkSignature.isCopy(original, mark)).isFalse();
        }
    }
}
