package io.stowage.server.aeron;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.archive.codecs.RecordingState;
import io.stowage.codecs.wire.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads an archive's list of recordings, and corrects their stop positions while the archive is not running.
 *
 * <p>Aeron's own recovery checks only the last frame of the last file, and trusts a recording that was stopped. After a power cut,
 * any page that was not flushed may be missing.
 */
public final class ArchiveCatalog {
    public static final String FILE = "archive.catalog";
    private static final int HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;

    private final Path file;
    private final UnsafeBuffer buffer;
    private final Map<Long, Recording> recordings = new TreeMap<>();
    private final Map<Long, Integer> offsets = new TreeMap<>();

    /** Reads the catalog. One that is missing or has no valid header has no recordings. */
    public ArchiveCatalog(final Path archive) throws IOException {
        file = archive.resolve(FILE);
        buffer = new UnsafeBuffer(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
        int offset = CatalogHeaderDecoder.BLOCK_LENGTH;
        while (hasHeader(buffer) && offset + HEADER < buffer.capacity()) {
            final RecordingDescriptorHeaderDecoder header = header(offset);
            if (header.length() < RecordingDescriptorDecoder.BLOCK_LENGTH
                    || header.length() > buffer.capacity() - offset - HEADER) {
                break;
            }
            if (header.stateRaw() == RecordingState.VALID.value()) {
                final RecordingDescriptorDecoder found = new RecordingDescriptorDecoder()
                        .wrap(
                                buffer,
                                offset + HEADER,
                                RecordingDescriptorDecoder.BLOCK_LENGTH,
                                header.sbeSchemaVersion());
                recordings.put(
                        found.recordingId(),
                        new Recording(
                                archive,
                                found.recordingId(),
                                found.startPosition(),
                                found.stopPosition(),
                                found.termBufferLength(),
                                found.segmentFileLength(),
                                found.initialTermId(),
                                found.streamId()));
                offsets.put(found.recordingId(), offset);
            }
            offset += BitUtil.align(HEADER + header.length(), BitUtil.CACHE_LINE_LENGTH);
        }
    }

    /** Returns the offset of a catalog's first damaged entry, 0 for its header, or {@link IndexChecksums#INTACT}. */
    static int firstDamage(final UnsafeBuffer bytes) {
        int offset = CatalogHeaderDecoder.BLOCK_LENGTH;
        if (!hasHeader(bytes)) {
            return IndexChecksums.INTACT;
        }
        long lastId = -1;
        for (int length; offset + HEADER < bytes.capacity() && (length = bytes.getInt(offset)) != 0; ) {
            final int stored = bytes.getInt(offset + RecordingDescriptorHeaderDecoder.checksumEncodingOffset());
            if (length < RecordingDescriptorDecoder.BLOCK_LENGTH
                    || length > bytes.capacity() - offset - HEADER
                    || !matches(bytes, offset + HEADER, length, stored)) {
                return offset;
            }
            lastId = bytes.getLong(offset + HEADER + RecordingDescriptorDecoder.recordingIdEncodingOffset());
            offset += BitUtil.align(HEADER + length, BitUtil.CACHE_LINE_LENGTH);
        }
        final boolean isValid = SemanticVersion.major(bytes.getInt(0)) == ArchiveMarkFile.MAJOR_VERSION
                && bytes.getInt(CatalogHeaderDecoder.alignmentEncodingOffset()) == BitUtil.CACHE_LINE_LENGTH
                && bytes.getLong(CatalogHeaderDecoder.nextRecordingIdEncodingOffset()) > lastId;
        return isValid ? IndexChecksums.INTACT : 0;
    }

    /** Releases before 0.5 had Aeron stop an interrupted recording, which leaves the CRC of the open entry. */
    private static boolean matches(final UnsafeBuffer bytes, final int offset, final int length, final int stored) {
        final UnsafeBuffer open = new UnsafeBuffer(Arrays.copyOfRange(bytes.byteArray(), offset, offset + length));
        final boolean isStopped = open.getLong(RecordingDescriptorDecoder.stopPositionEncodingOffset()) >= 0
                && open.getLong(RecordingDescriptorDecoder.stopTimestampEncodingOffset()) >= 0;
        new RecordingDescriptorEncoder().wrap(open, 0).stopPosition(-1).stopTimestamp(-1);
        return checksum(bytes, offset, length) == stored || (isStopped && checksum(open, 0, length) == stored);
    }

    public static int checksum(final UnsafeBuffer bytes, final int offset, final int length) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes.byteArray(), offset, length);
        return (int) crc.getValue();
    }

    @Nullable
    public Recording recording(final long id) {
        return recordings.get(id);
    }

    public boolean hasEntries() throws IOException {
        for (final Recording recording : recordings.values()) {
            if (recording.validEnd(recording.start()) > 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Truncates each recording that was left open after its last valid frame, and sets its stop position. Deletes a
     * catalog whose header was never flushed.
     */
    public void stopOpenRecordings() throws IOException {
        if (!hasHeader(buffer)) {
            Files.deleteIfExists(file);
        }
        for (final Recording recording : List.copyOf(recordings.values())) {
            if (recording.isOpen()) {
                stop(recording, recording.validEnd(recording.start()));
            }
        }
    }

    /** Durably truncates a recording and sets its stop position. This object then no longer lists it. */
    public void stop(final Recording recording, final long position) throws IOException {
        recordings.remove(recording.id());
        recording.truncate(position);
        if (position == recording.stop()) {
            return;
        }
        final int offset = Objects.requireNonNull(offsets.get(recording.id()));
        final int length = header(offset).length();
        new RecordingDescriptorEncoder()
                .wrap(buffer, offset + HEADER)
                .stopPosition(position)
                .stopTimestamp(System.currentTimeMillis());

        new RecordingDescriptorHeaderEncoder().wrap(buffer, offset).checksum(checksum(buffer, offset + HEADER, length));
        try (RandomAccessFile catalog = new RandomAccessFile(file.toFile(), "rwd")) {
            catalog.seek(offset);
            catalog.write(buffer.byteArray(), offset, HEADER + length);
        }
    }

    /** Drops the entries of deleted recordings. Unlike Aeron's tool, it replaces the file atomically and durably. */
    public void compact() throws IOException {
        final Path staged = file.resolveSibling(FILE + ".tmp");
        try (OutputStream out = Files.newOutputStream(staged)) {
            out.write(buffer.byteArray(), 0, CatalogHeaderDecoder.BLOCK_LENGTH);
            for (final int offset : offsets.values()) {
                out.write(buffer.byteArray(), offset, HEADER + header(offset).length());
            }
        }
        DurableFiles.forceTree(staged);
        Files.move(staged, file, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.forceDirectory(file.resolveSibling(""));
    }

    private static boolean hasHeader(final UnsafeBuffer bytes) {
        return bytes.capacity() >= CatalogHeaderDecoder.BLOCK_LENGTH && bytes.getLong(0) != 0;
    }

    private RecordingDescriptorHeaderDecoder header(final int offset) {
        return new RecordingDescriptorHeaderDecoder()
                .wrap(buffer, offset, HEADER, RecordingDescriptorHeaderDecoder.SCHEMA_VERSION);
    }
}
