package io.stowage.server.aeron;

import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Verifies the two indexes of the recordings: the catalog, whose checksums Aeron never reads, and
 * {@code recording.log}, which has none. The padding of each of its entries gets a CRC, followed by the entry's end
 * offset, because Aeron fills the padding of a new entry with stale bytes.
 */
public final class IndexChecksums {
    static final int INTACT = -1;
    private static final int ENTRY_BYTES = 64;
    private static final int CRC_OFFSET = 56;
    private static final int END_OFFSET = 60;
    private static final int MAX_CATALOG_ENTRY_BYTES = 1_024;

    private IndexChecksums() {}

    /** Describes the damage, or returns null. If Aeron is stopped, a single flipped bit is corrected instead. */
    public static @Nullable String damage(final Path file, final boolean isStopped) throws IOException {
        final boolean isCatalog = file.endsWith(ArchiveCatalog.FILE);
        final ToIntFunction<UnsafeBuffer> check = isCatalog ? ArchiveCatalog::firstDamage : IndexChecksums::firstDamage;
        final UnsafeBuffer bytes = new UnsafeBuffer(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
        final int entry = check.applyAsInt(bytes);
        if (entry == INTACT) {
            return null;
        }
        final int end = entry + (isCatalog ? MAX_CATALOG_ENTRY_BYTES : END_OFFSET);
        if (!isStopped || !correctBit(bytes, entry, end, () -> check.applyAsInt(bytes) == INTACT)) {
            return file + " is damaged at offset " + entry;
        }
        Files.write(file, bytes.byteArray(), StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
        LoggerFactory.getLogger(IndexChecksums.class).warn("corrected a damaged bit in {}; check the disk", file);
        return null;
    }

    /** Flips the one bit in a range that makes the bytes valid, and returns false if there is none. */
    static boolean correctBit(final UnsafeBuffer bytes, final int from, final int to, final BooleanSupplier isValid) {
        for (int at = from; at < Math.min(to, bytes.capacity()); at++) {
            final byte found = bytes.getByte(at);
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                bytes.putByte(at, (byte) (found ^ (1 << bit)));
                if (isValid.getAsBoolean()) {
                    return true;
                }
            }
            bytes.putByte(at, found);
        }
        return false;
    }

    /** Adds checksums to the entries of {@code recording.log} that have none. Aeron may be running. */
    public static void addMissing(final Path recordingLog) throws IOException {
        final UnsafeBuffer bytes = new UnsafeBuffer(Files.readAllBytes(recordingLog));
        try (FileChannel file = FileChannel.open(recordingLog, StandardOpenOption.WRITE)) {
            for (int at = 0; at + ENTRY_BYTES <= bytes.capacity(); at += ENTRY_BYTES) {
                if (bytes.getInt(at + END_OFFSET) != at + ENTRY_BYTES) {
                    bytes.putInt(at + CRC_OFFSET, checksum(bytes, at));
                    bytes.putInt(at + END_OFFSET, at + ENTRY_BYTES);
                    file.write(ByteBuffer.wrap(bytes.byteArray(), at + CRC_OFFSET, Long.BYTES), at + CRC_OFFSET);
                }
            }
        }
    }

    private static int firstDamage(final UnsafeBuffer log) {
        for (int at = 0; at + ENTRY_BYTES <= log.capacity(); at += ENTRY_BYTES) {
            if (log.getInt(at + END_OFFSET) == at + ENTRY_BYTES && log.getInt(at + CRC_OFFSET) != checksum(log, at)) {
                return at;
            }
        }
        return INTACT;
    }

    /** Leaves out what Aeron changes later, and recovery can recompute: a term's end, and a snapshot's validity. */
    private static int checksum(final UnsafeBuffer log, final int at) {
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[RecordingLog.ENDPOINT_OFFSET]);
        log.getBytes(at, entry.byteArray());
        final int type = entry.getInt(RecordingLog.ENTRY_TYPE_OFFSET);
        if (type == RecordingLog.ENTRY_TYPE_TERM) {
            entry.putLong(RecordingLog.LOG_POSITION_OFFSET, 0);
        } else {
            entry.putInt(RecordingLog.ENTRY_TYPE_OFFSET, type | RecordingLog.ENTRY_TYPE_INVALID_FLAG);
        }
        return ArchiveCatalog.checksum(entry, 0, entry.capacity());
    }
}
