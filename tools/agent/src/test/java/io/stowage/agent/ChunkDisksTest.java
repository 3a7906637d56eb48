package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.agent.ChunkDisks.Place;
import io.stowage.client.chunk.ChunkIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkDisksTest {
    private static final String IP = "10.0.0.7";
    private static final ChunkIdentity IDENTITY = new ChunkIdentity(new UUID(1, 2), 17, IP, 10201);

    @TempDir
    private Path directory = Path.of("");

    private final ChunkDisks disks = new ChunkDisks(PatientProbe.ofFileSystems(), IP);
    private ChunkSite site = new ChunkSite(10201, directory, 0);

    @BeforeEach
    void mark() throws IOException {
        site = disks.mark(new ChunkSite(10201, directory.toRealPath(), 5), IDENTITY);
    }

    @Test
    void shouldKnowTheDiskThatItMarked() {
        assertThat(disks.look(site)).isEqualTo(new ChunkDisks.Look(Place.ITS_OWN, IDENTITY, ""));
        assertThat(site.chunk()).isEqualTo(17);
        assertThat(site.mountPoint()).isNotEmpty();
    }

    @Test
    void shouldMissADirectoryThatIsGone() throws IOException {
        Files.delete(site.directory().resolve(ChunkIdentity.FILE));
        Files.delete(site.directory());

        assertThat(disks.look(site).place()).isEqualTo(Place.MISSING);
        Files.createDirectory(site.directory());
    }

    @Test
    void shouldTellAnEmptyDiskFromTheChunks() throws IOException {
        Files.delete(site.directory().resolve(ChunkIdentity.FILE));
        Files.createDirectory(site.directory().resolve("lost+found"));

        assertThat(disks.look(site).place()).isEqualTo(Place.EMPTY);
    }

    /** An unmounted disk leaves its mount point behind as an empty directory of the parent file system. */
    @Test
    void shouldNotTakeAFolderWithoutItsDiskForAnEmptyDisk() throws IOException {
        Files.delete(site.directory().resolve(ChunkIdentity.FILE));

        final ChunkDisks.Look look = disks.look(site.marked(17, site.directory().toString()));

        assertThat(look.place()).isEqualTo(Place.MISSING);
        assertThat(look.text()).isEqualTo("nothing is mounted at " + site.directory());
    }

    @Test
    void shouldNotTakeFilesOfOthersForItsOwn() throws IOException {
        Files.delete(site.directory().resolve(ChunkIdentity.FILE));
        Files.createFile(site.directory().resolve("photo"));

        assertThat(disks.look(site).place()).isEqualTo(Place.MISSING);
    }

    @Test
    void shouldNotTakeAnotherChunksDiskForItsOwn() throws IOException {
        new ChunkIdentity(new UUID(1, 2), 18, IP, 10202).write(site.directory());

        final ChunkDisks.Look look = disks.look(site);

        assertThat(look.place()).isEqualTo(Place.MISSING);
        assertThat(look.text()).isEqualTo(site.directory() + " is on the disk of chunk 18 (10.0.0.7:10202)");
    }

    /** Versions before 0.3 wrote no identity file on a chunk's disk. */
    @Test
    void shouldTakeADiskOfAnEarlierVersionIfItHasTheSizeThatWasPromised() throws IOException {
        Files.delete(site.directory().resolve(ChunkIdentity.FILE));

        assertThat(disks.look(new ChunkSite(10201, site.directory(), 5)).place())
                .isEqualTo(Place.ITS_OWN);
        assertThat(disks.look(new ChunkSite(10201, site.directory(), Long.MAX_VALUE))
                        .place())
                .isEqualTo(Place.MISSING);
    }

    @Test
    void shouldNotTakeADamagedFileForAnIdentity() throws IOException {
        Files.writeString(site.directory().resolve(ChunkIdentity.FILE), "cluster=\nchunk=17\n");

        final ChunkDisks.Look look = disks.look(site);

        assertThat(look.place()).isEqualTo(Place.UNKNOWN);
        assertThat(look.text()).contains("does not identify a chunk ");
    }
}
