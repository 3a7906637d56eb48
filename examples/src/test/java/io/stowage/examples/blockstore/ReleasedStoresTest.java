package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.codecs.Tier;
import io.stowage.sqlite.SqliteExtentTable;
import io.stowage.store.FileStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that this build serves the volumes of each release's block store, which {@code record-release} saved. */
@Tag("slow")
@Timeout(300)
class ReleasedStoresTest {
    private static final int DISKS = 6;
    private static final int SEGMENTS_PER_EXTENT = 3;
    private static final byte[] ADDED = Http.text("written after the upgrade");

    @TempDir
    private Path directory;

    static List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src", "test", "resources", "released"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldServeTheRecordedBytesAndAcceptWrites(final Path release) throws Exception {
        // given
        unpack(release);
        final Map<String, byte[]> contents = contents();
        final String fastSize = contents.containsKey("tiered") ? "64M" : "";
        try (LocalStore store = new LocalStore(directory, DISKS, "2G", fastSize)) {
            awaitMigration();
            assertServed(store.volumes(), contents);

            // when
            for (final Volume volume : store.volumes().all().values()) {
                for (int offset = 2_000; offset < volume.bytes(); offset += Volume.EXTENT_BYTES) {
                    store.volumes().write(volume, offset, ADDED);
                    System.arraycopy(
                            ADDED, 0, Objects.requireNonNull(contents.get(volume.name())), offset, ADDED.length);
                }
            }
            store.volumes().close();

            // then
            assertServed(store.restart(), contents);
            while (!store.volumes().describe().contains(KeeperStatus.SETTLED.toString())) {
                store.volumes().poll();
            }
            assertThat(store.volumes().describe()).doesNotContain(" extents: ");
        }
        try (SqliteExtentTable table = SqliteExtentTable.openExisting(directory.resolve("table"))) {
            assertThat(table.extents()).map(Extent::currentChunks).allMatch(each -> each.size() == SEGMENTS_PER_EXTENT);
            assertThat(table.extents()).filteredOn(Shards::isCoded).hasSize(fastSize.isEmpty() ? 0 : 2);
            for (final Extent extent : table.extents()) {
                if (Shards.isCoded(extent)) {
                    assertShardsAgree(extent);
                }
            }
        }
    }

    /** Nobody has to read or write a segment for that. */
    private void awaitMigration() throws IOException, InterruptedException {
        for (int disk = 1; disk <= DISKS; disk++) {
            for (final Tier tier : List.of(Tier.CAPACITY, Tier.PERFORMANCE)) {
                while (!new OldSegments(directory.resolve("disk" + disk), tier)
                        .list()
                        .isEmpty()) {
                    Thread.sleep(10);
                }
            }
        }
    }

    /** A read uses only two shards, so it would not notice that the third cannot replace either. */
    private void assertShardsAgree(final Extent extent) throws IOException {
        final int length = Volume.EXTENT_BYTES / 2;
        final byte[][] shards = new byte[SEGMENTS_PER_EXTENT][];
        for (final int chunk : extent.currentChunks()) {
            try (FileStorage storage = FileStorage.open(directory.resolve("disk" + chunk + "/manager-1/capacity"))) {
                final SegmentAddress shard = new SegmentAddress(1, chunk, Tier.CAPACITY, extent.id());
                shards[extent.indexOf(chunk)] = Arrays.copyOf(storage.read(shard.read(0, length)), length);
            }
        }
        final byte[] data = ErasureCode.decode(Map.of(0, shards[0], 1, shards[1]));
        assertThat(Arrays.deepEquals(ErasureCode.encode(data), shards))
                .as("the shards of %s agree", extent)
                .isTrue();
    }

    private static void assertServed(final Volumes volumes, final Map<String, byte[]> contents) throws Exception {
        assertThat(volumes.all()).isNotEmpty().containsOnlyKeys(contents.keySet());
        for (final Volume volume : volumes.all().values()) {
            final byte[] expected = Objects.requireNonNull(contents.get(volume.name()));
            assertThat(volume.bytes()).isEqualTo(expected.length);
            for (int offset = 0; offset < expected.length; offset += Copier.BLOCK_BYTES) {
                assertThat(Arrays.mismatch(
                                volumes.read(volume, offset, Copier.BLOCK_BYTES),
                                Arrays.copyOfRange(expected, offset, offset + Copier.BLOCK_BYTES)))
                        .as("the first wrong byte of %s after offset %d", volume, offset)
                        .isEqualTo(-1);
            }
        }
    }

    /** Returns the bytes that the recording script wrote to each volume. */
    private Map<String, byte[]> contents() throws IOException {
        final Map<String, byte[]> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory.resolve("contents"))) {
            for (final Path file : files.toList()) {
                contents.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        return contents;
    }

    private void unpack(final Path release) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(release))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(directory.resolve(entry.getName()));
                } else {
                    Files.copy(zip, directory.resolve(entry.getName()));
                }
            }
        }
    }
}
