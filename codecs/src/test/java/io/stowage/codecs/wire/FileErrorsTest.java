package io.stowage.codecs.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FileErrorsTest {
    private final IOException denied = new AccessDeniedException("/data/secrets");

    @Test
    void shouldNameTheCauseAndEachPathOnce() {
        assertThat(FileErrors.describe(denied, Path.of("/data/secrets"))).isEqualTo("permission denied");
        assertThat(FileErrors.describe(denied, Path.of("/data"))).isEqualTo("/data/secrets: permission denied");
        assertThat(FileErrors.describe(new UncheckedIOException(denied))).isEqualTo("/data/secrets: permission denied");
    }

    @Test
    void shouldKeepAMessageThatHasACause() {
        assertThat(FileErrors.describe(new FileSystemException("/a", "/b", "Read-only file system"), Path.of("/a")))
                .isEqualTo("/a -> /b: Read-only file system");
        assertThat(FileErrors.describe(new UncheckedIOException("the table has moved", denied)))
                .isEqualTo("the table has moved");
    }
}
