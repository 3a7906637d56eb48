package io.stowage.client.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkIdentityTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldReadBackAWrittenIdentity() throws IOException {
        final ChunkIdentity identity = new ChunkIdentity(UUID.randomUUID(), 17, "fd00::7", 10201);

        identity.write(directory);
        identity.write(directory);

        assertThat(ChunkIdentity.read(directory)).isEqualTo(identity);
        assertThat(directory).isDirectoryContaining("glob:**/" + ChunkIdentity.FILE);
    }

    @Test
    void shouldDistinguishAnEmptyDirectoryFromAMissingOne() throws IOException {
        assertThat(ChunkIdentity.read(directory)).isNull();
        assertThatThrownBy(() -> ChunkIdentity.read(directory.resolve("gone"))).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void shouldRejectATruncatedFile() throws IOException {
        Files.writeString(directory.resolve(ChunkIdentity.FILE), "cluster=" + UUID.randomUUID() + "\nchunk=17\n");

        assertThatThrownBy(() -> ChunkIdentity.read(directory))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("does not identify a chunk ");
    }
}
