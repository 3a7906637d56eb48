package io.stowage.server.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.stowage.server.aeron.ArchiveCatalog;
import io.stowage.server.aeron.FrameChecksums;
import io.stowage.server.aeron.IndexChecksums;
import io.stowage.server.aeron.Recording;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.TestCluster;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Flips each bit of frames and index entries that a real member has written. */
@Timeout(300)
@Tag("slow")
class ChecksumsTest {
    private static final int HEADER = 32;
    private static final int RESERVED = 24;

    @TempDir
    private static Path directory;

    private final LogFiles files = new LogFiles(directory.resolve("0"));

    @BeforeAll
    static void record() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            final ClusterMember member = cluster.awaitLeader();
            cluster.client().open(TestCluster.CLUSTER).close();
            cluster.await(member::takeSnapshot, "no snapshot begins");
            cluster.await(() -> member.snapshotCount() > 0, "the snapshot does not end");
            cluster.client().open(TestCluster.CLUSTER).close();
        }
    }

    @Test
    void shouldFindEveryFlippedBitOfAFrameInAScanAndBeforeAReplaySendsIt() throws IOException {
        final Recording log = log();
        final List<Integer> frames = frames(log);
        final int frame = frames.get(1);
        final UnsafeBuffer block = new UnsafeBuffer(ByteBuffer.allocateDirect(1 << 20));
        assertThat(isReplayed(block, frames, 2)).isTrue();
        for (int bit = 0; bit < (frames.get(2) - frame) * 8; bit++) {
            final int at = bit / 8;
            if (at < RESERVED || at >= HEADER) {
                flip(log.segment(0), frame * 8 + bit);
                assertThat(log.validEnd(0)).as("bit %d", bit).isEqualTo(frame);
                // Aeron acts on length and type before it asks for the checksum, and overwrites the stream ID.
                assertThat(isReplayed(block, frames, at < 8 ? 1 : 2))
                        .as("bit %d", bit)
                        .isEqualTo(at / 4 == 4);
                flip(log.segment(0), frame * 8 + bit);
            }
        }
    }

    @Test
    void shouldNotMistakeAFlippedLengthOrAZeroedHeaderForATornWrite() throws IOException {
        final Recording log = log();
        final int last = frames(log).getLast();
        assertThat(log.isUnwrittenAt(log.stop())).isTrue();
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            flip(log.segment(0), last * 8 + bit);
            assertThat(log.isUnwrittenAt(last)).as("bit %d", bit).isFalse();
            flip(log.segment(0), last * 8 + bit);
        }
        final byte[] intact = Files.readAllBytes(log.segment(0));
        Files.write(log.segment(0), new byte[512], StandardOpenOption.WRITE);
        assertThat(log.isUnwrittenAt(0)).isFalse();
        log.saveTail(0);
        assertThat(files.archive().resolve("0-0.rec.cut-at-0")).hasSameBinaryContentAs(log.segment(0));
        Files.write(log.segment(0), intact);
    }

    @ParameterizedTest
    @CsvSource({
        "cluster/recording.log, 0, 24",
        "cluster/recording.log, 64, 111",
        "archive/archive.catalog, 32, 36",
        "archive/archive.catalog, 80, 144"
    })
    void shouldCorrectOneBitOfAnIndexAndRefuseMore(final String name, final int from, final int to) throws IOException {
        IndexChecksums.addMissing(files.recordingLog());
        final Path file = files.directory().resolve(name);
        final byte[] intact = Files.readAllBytes(file);
        for (int bit = from * 8; bit < to * 8; bit += 15) {
            flip(file, bit);
            assertThat(files.indexDamage(false)).contains(name);
            assertThat(LogRecovery.run(files.directory(), null).condition()).isEqualTo(LogState.Condition.INTACT);
            assertThat(Arrays.mismatch(Files.readAllBytes(file), intact)).isEqualTo(-1);
        }
        flip(file, from * 8);
        flip(file, from * 8 + 1);
        assertThat(LogRecovery.run(files.directory(), null).condition()).isEqualTo(LogState.Condition.UNUSABLE);
        Files.write(file, intact);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRecogniseTheMarkerOfARepair(final boolean isFromRelease07) throws IOException {
        try {
            files.markForRepair();
            assertThat(files.cluster().resolve("log-incomplete")).hasContent("REPAIR");
            if (isFromRelease07) {
                files.markIncomplete("its stored data is damaged");
            }
            final LogState marked = LogRecovery.run(files.directory(), null);
            assertThat(marked.condition()).isEqualTo(LogState.Condition.INCOMPLETE);
            assertThat(marked.awaitsRepair()).isTrue();

            files.markIncomplete("its log ends early");
            assertThat(LogRecovery.run(files.directory(), null).awaitsRepair()).isFalse();
        } finally {
            files.markCaughtUp();
        }
    }

    @Test
    void shouldNotTakeDamagedTermsForADamagedCatalogBecauseOfThePath(@TempDir final Path scratch) throws IOException {
        IndexChecksums.addMissing(files.recordingLog());
        final LogFiles copy = new LogFiles(scratch.resolve("without-archive.catalog"));
        Files.createDirectories(copy.cluster());
        Files.copy(files.recordingLog(), copy.recordingLog());
        flip(copy.recordingLog(), 0);
        flip(copy.recordingLog(), 1);
        copy.markRestoring();

        assertThat(LogRecovery.run(copy.directory(), null).cause()).contains("recording.log is damaged at offset");
    }

    @Test
    void shouldAcceptACatalogEntryThatAeronStoppedWithoutANewChecksum(@TempDir final Path scratch) throws IOException {
        final LogFiles killed = killedCopy(scratch);
        final Path catalog = killed.archive().resolve(ArchiveCatalog.FILE);
        final UnsafeBuffer bytes = new UnsafeBuffer(Files.readAllBytes(catalog));
        new RecordingDescriptorEncoder()
                .wrap(bytes, 2 * HEADER)
                .stopPosition(log().stop())
                .stopTimestamp(1);
        Files.write(catalog, bytes.byteArray());

        assertThat(killed.indexDamage(false)).isNull();
    }

    @Test
    void shouldNotTruncateAKilledBackupAtADamagedFrame(@TempDir final Path scratch) throws IOException {
        final LogFiles killed = killedCopy(scratch);
        final Path segment = killed.archive().resolve("0-0.rec");
        final int inLastFrame = (frames(log()).getLast() + HEADER) * 8;
        flip(segment, HEADER * 8);
        flip(segment, inLastFrame);
        assertThatThrownBy(() -> LogRecovery.reopenCopy(killed)).hasMessageContaining("is damaged");

        flip(segment, inLastFrame);
        LogRecovery.reopenCopy(killed);
        killed.allowSalvage();
        killed.markRestoring();
        assertThat(LogRecovery.run(scratch, null).end()).isEqualTo(log().stop());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0-0.rec", "1-0.rec"})
    void shouldTreatAReadErrorAsDamage(final String name, @TempDir final Path scratch) throws IOException {
        final Path segment = killedCopy(scratch).archive().resolve(name);
        Files.delete(segment);
        Files.createDirectory(segment);

        assertThat(LogRecovery.run(scratch, null).condition()).isEqualTo(LogState.Condition.UNUSABLE);
    }

    /** Copies the member's files, and reopens the log's catalog entry, which is the first. */
    private LogFiles killedCopy(final Path scratch) throws IOException {
        try (Stream<Path> paths = Files.walk(files.directory())) {
            for (final Path path : paths.skip(1).toList()) {
                Files.copy(path, scratch.resolve(files.directory().relativize(path)));
            }
        }
        final Path catalog = scratch.resolve("archive").resolve(ArchiveCatalog.FILE);
        final UnsafeBuffer bytes = new UnsafeBuffer(Files.readAllBytes(catalog));
        new RecordingDescriptorEncoder()
                .wrap(bytes, 2 * HEADER)
                .stopPosition(-1)
                .stopTimestamp(-1);
        new RecordingDescriptorHeaderEncoder()
                .wrap(bytes, HEADER)
                .checksum(ArchiveCatalog.checksum(bytes, 2 * HEADER, bytes.getInt(HEADER)));
        Files.write(catalog, bytes.byteArray());
        return new LogFiles(scratch);
    }

    private boolean isReplayed(final UnsafeBuffer block, final List<Integer> frames, final int count)
            throws IOException {
        try (InputStream in = Files.newInputStream(files.archive().resolve("0-0.rec"))) {
            block.putBytes(0, in.readNBytes(frames.getLast()));
        }
        return IntStream.range(0, count).allMatch(i -> {
            final int payload = frames.get(i) + HEADER;
            return FrameChecksums.onReplay(() -> {})
                            .compute(block.addressOffset(), payload, frames.get(i + 1) - payload)
                    == FrameDescriptor.frameSessionId(block, frames.get(i));
        });
    }

    private Recording log() throws IOException {
        return Objects.requireNonNull(new ArchiveCatalog(files.archive()).recording(0));
    }

    private static List<Integer> frames(final Recording log) throws IOException {
        final List<Integer> offsets = new ArrayList<>();
        log.scan(0, Long.MAX_VALUE, (_, offset) -> offsets.add(offset));
        return offsets;
    }

    private static void flip(final Path file, final int bit) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(bit / 8);
            final int found = bytes.read();
            bytes.seek(bit / 8);
            bytes.write(found ^ (1 << (bit % 8)));
        }
    }
}
