package io.stowage.examples.blockstore;

import static io.stowage.examples.blockstore.SegmentVersion.NO_SHARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the store with old shards, an incomplete catalog, lost segments, a disk that fences it and a successor. */
@Tag("slow")
@Timeout(120)
class RecoveryTest {
    private static final int DISKS = 3;
    private static final byte[] DATA = Http.text("acknowledged data ".repeat(100));

    @AutoClose
    private final LocalStore store;

    RecoveryTest(@TempDir final Path directory) throws IOException {
        store = new LocalStore(directory, DISKS, "1G");
    }

    @Test
    void shouldIndexOldShardsAndKeepTheDataOfUnknownVolumes() throws Exception {
        final Volume coded = written("coded", VolumeType.TIERED);
        final Volume forgotten = written("forgotten", VolumeType.THIN);
        store.volumes().close();
        final List<SegmentVersion> indexed = versions(coded);
        removeIndexesAndCatalogs(coded);
        try (SqliteExtentTable table = SqliteExtentTable.openExisting(store.table())) {
            table.setProperty("volume." + forgotten.id(), null);
        }

        assertThat(store.restart().read(coded, 0, DATA.length)).isEqualTo(DATA);
        while (versions(coded).stream().anyMatch(version -> version.shard() == NO_SHARD)) {
            poll();
        }
        assertThat(versions(coded)).containsExactlyElementsOf(indexed);
        assertThat(store.volumes().read(coded, 0, DATA.length)).isEqualTo(DATA);
        store.volumes().delete(written("deleted", VolumeType.THIN).name());
        store.volumes().close();
        try (SqliteExtentTable table = SqliteExtentTable.openExisting(store.table())) {
            assertThat(table.extent(forgotten.extentAt(0))).isNotNull();
        }

        IoUtil.delete(store.table().toFile(), false);
        assertThatThrownBy(store::restart).isInstanceOf(NoSuchFileException.class);
        assertThat(rebuild("--apply")).contains("ambiguous: 1", "volume " + forgotten.id() + ": unknown");
        try (SqliteExtentTable table = SqliteExtentTable.openExisting(store.table())) {
            new Catalog(table).save(new Volume(forgotten.id(), "unread", 1, VolumeType.THIN), 0);
        }
        assertThat(store.restart().read(coded, 0, DATA.length)).isEqualTo(DATA);
        assertFails(forgotten, "is unknown");
        store.volumes().close();

        rebuild("--volume", forgotten.id() + "/again/1M/thin/1", "--apply");
        assertThat(store.restart().all()).containsOnlyKeys("coded", "again");
        assertThat(store.volumes().describe()).contains("again 1M THIN in pool 1");
        assertThat(store.volumes().read(forgotten, 0, DATA.length)).isEqualTo(DATA);
    }

    @Test
    void shouldRefuseToDeclareOldShardsAsReplicas() throws Exception {
        final Volume coded = written("coded", VolumeType.TIERED);
        try (BlockingOperator server = Sessions.connect(store.session().senderId(2))) {
            while (server.ems().stream().noneMatch(row -> row.reportedBytes() > 0)) {
                poll();
            }
        }
        store.volumes().close();
        removeIndexesAndCatalogs(coded);
        IoUtil.delete(store.table().toFile(), false);
        final String wrongType = coded.id() + "/coded/1M/thin";

        assertThatThrownBy(() -> rebuild("--volume", wrongType, "--apply")).hasMessageContaining("contradict");

        try (SqliteExtentTable table = SqliteExtentTable.open(store.table())) {
            assertThat(table.extents()).isEmpty();
            assertThat(new Catalog(table).contains(coded.id())).isFalse();
        }
        assertThat(rebuild("--volume", wrongType, "--confirm-kinds", "--confirm-surplus", "1"))
                .contains("found: 1")
                .doesNotContain("contradiction");
    }

    @Test
    void shouldFailOnAMissingExtentUntilItIsSalvaged() throws Exception {
        final Volume outdated = written("outdated", VolumeType.THIN);
        final Volume intact = written("intact", VolumeType.THIN);
        final Volume gone = written("gone", VolumeType.THIN);
        store.volumes().close();
        store.setVersion(1, outdated.extentAt(0), new SegmentVersion(1, NO_SHARD));
        Files.delete(store.thinFile(1, gone.extentAt(0)));
        for (int disk = 2; disk <= DISKS; disk++) {
            Files.delete(store.thinFile(disk, gone.extentAt(0)));
            Files.delete(store.thinFile(disk, outdated.extentAt(0)));
        }

        assertThat(rebuild("--apply")).contains("missing: 2");
        final Volumes volumes = store.restart();
        assertFails(outdated, "is lost");
        assertFails(gone, "is lost");
        assertThat(volumes.read(intact, 0, DATA.length)).isEqualTo(DATA);

        assertThatThrownBy(() -> volumes.salvage(gone.extentAt(0))).hasMessageContaining("too few");
        volumes.salvage(outdated.extentAt(0));
        assertThat(volumes.read(outdated, 0, DATA.length)).isEqualTo(DATA);
    }

    @Test
    void shouldRetryAFencedWriteWithoutMarkingTheSegmentStale() throws Exception {
        final Volume volume = written("disk", VolumeType.THIN);
        fenceFirstDisk(1L << 40);

        store.volumes().write(volume, 1, DATA);

        assertThat(store.volumes().describe()).doesNotContain("stale extents");
        assertThat(versions(volume)).containsOnly(versions(volume).getFirst());
        for (int disk = 1; disk <= DISKS; disk++) {
            assertThat(store.content(disk, volume.extentAt(0), 1 + DATA.length)).endsWith(DATA);
        }
    }

    @Test
    void shouldNotReadZerosWhereASuccessorHasWritten() throws Exception {
        final Volume volume = store.volumes().create("disk", 1 << 20, VolumeType.THIN);
        assertThat(store.volumes().read(volume, 0, 1)).containsOnly(0);
        final Path copy = store.directory.resolve("copy");
        SqliteExtentTable.backup(store.table(), copy);

        try (Volumes successor = new Volumes(store.session().incarnation(2_000), SqliteExtentTable.open(copy))) {
            successor.write(volume, 0, DATA);

            assertThatThrownBy(() -> store.volumes().read(volume, 0, 1)).hasMessageContaining("was replaced");
        }
    }

    @Test
    void shouldNotReadZerosWhileTheFirstDaemonHasAHigherEpoch() throws Exception {
        final Volume volume = store.volumes().create("disk", 1 << 20, VolumeType.THIN);
        final long foreignEpoch = fenceFirstDisk(1L << 40);

        assertThat(store.volumes().read(volume, 0, 1)).containsOnly(0);

        assertThat(fenceFirstDisk(0))
                .as("the server has confirmed the keeper, which has skipped past that epoch")
                .isGreaterThan(foreignEpoch);
    }

    /** Returns the highest epoch that the disk has seen. */
    private long fenceFirstDisk(final long epoch) {
        return store.send(Operation.FENCE, 1, new FencingToken(epoch, 0)).join().epoch();
    }

    private void poll() throws IOException, InterruptedException {
        store.volumes().poll();
        Thread.sleep(10);
    }

    private void assertFails(final Volume volume, final String message) {
        assertThatThrownBy(() -> store.volumes().read(volume, 0, 1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message);
        assertThatThrownBy(() -> store.volumes().write(volume, 0, DATA))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message);
    }

    private Volume written(final String name, final VolumeType type) throws IOException, InterruptedException {
        final Volume volume = store.volumes().create(name, 1 << 20, type);
        store.volumes().write(volume, 0, DATA);
        return volume;
    }

    private String rebuild(final String... options) throws IOException, InterruptedException {
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        new TableTool(options)
                .rebuild(
                        store.table().toString(),
                        store.session(),
                        new PrintStream(output, true, StandardCharsets.UTF_8));
        return output.toString(StandardCharsets.UTF_8);
    }

    /** Leaves what a release before 0.6 had stored. */
    private void removeIndexesAndCatalogs(final Volume volume) throws IOException {
        final long extent = volume.extentAt(0);
        for (int disk = 1; disk <= DISKS; disk++) {
            store.setVersion(
                    disk, extent, new SegmentVersion(store.version(disk, extent).generation(), NO_SHARD));
            Files.delete(store.disk(disk).resolve("catalog-1"));
        }
    }

    private List<SegmentVersion> versions(final Volume volume) throws IOException {
        final List<SegmentVersion> versions = new ArrayList<>();
        for (int disk = 1; disk <= DISKS; disk++) {
            versions.add(store.version(disk, volume.extentAt(0)));
        }
        return versions;
    }
}
