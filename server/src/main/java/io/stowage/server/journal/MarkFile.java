package io.stowage.server.journal;

import io.stowage.engine.state.FeatureLevel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code journal.mark}, which records a data directory's owner, cluster and feature level. The format is
 * little-endian:
 *
 * <pre>
 *   0                   1                   2                   3
 *   0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1
 *  +---------------------------------------------------------------+
 *  |                        Magic ("SWJM")                         |
 *  +---------------------------------------------------------------+
 *  |                         Feature Level                         |
 *  +---------------------------------------------------------------+
 *  |                      Process Id of the Owner                  |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                Start Time (ms since 1970) of the Owner        |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                       Cluster UUID, high                      |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                       Cluster UUID, low                       |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |           Closed Position (-1 while open, or not closed)      |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |              CRC32C of everything before this field           |
 *  +---------------------------------------------------------------+
 *  |     First Release that Supports the Level (major, minor)      |
 *  +---------------------------------------------------------------+
 * </pre>
 *
 * <p>The first two fields must never move, so that a release that does not support the level refuses the directory
 * before changing anything. Version 0.1, which predates feature levels, reads the level as a format version.
 *
 * @param level the feature level; see {@link FeatureLevel}.
 * @param pid the process ID of the current or last owner.
 * @param startTimeMs when the owner locked the directory, in epoch milliseconds.
 * @param clusterHigh the upper half of the cluster's UUID, or 0 until it is known.
 * @param closedPosition the log position at the last clean close; {@link #NOT_CLOSED} while the journal is open or
 *     after a crash.
 */
public record MarkFile(int level, long pid, long startTimeMs, long clusterHigh, long clusterLow, long closedPosition) {
    /** The value of {@code closedPosition} while the journal is open, or if its process died. */
    public static final long NOT_CLOSED = -1;

    static final int MAGIC = 0x4D4A5753;
    static final int MAGIC_OFFSET = 0;
    static final int LEVEL_OFFSET = MAGIC_OFFSET + Integer.BYTES;
    static final int PID_OFFSET = LEVEL_OFFSET + Integer.BYTES;
    static final int START_TIME_OFFSET = PID_OFFSET + Long.BYTES;
    static final int CLUSTER_HIGH_OFFSET = START_TIME_OFFSET + Long.BYTES;
    static final int CLUSTER_LOW_OFFSET = CLUSTER_HIGH_OFFSET + Long.BYTES;
    static final int CLOSED_POSITION_OFFSET = CLUSTER_LOW_OFFSET + Long.BYTES;
    static final int CRC_OFFSET = CLOSED_POSITION_OFFSET + Long.BYTES;
    static final int RELEASE_OFFSET = CRC_OFFSET + Integer.BYTES;
    static final int LENGTH = RELEASE_OFFSET + Integer.BYTES;

    /**
     * Reads a data directory's mark file.
     *
     * @return its content, or null if it is missing, empty or torn.
     * @throws JournalException if it is not a Stowage mark file, has an unsupported feature level, or cannot be read.
     */
    public static @Nullable MarkFile read(final Path directory) {
        final Path path = directory.resolve(JournalFiles.MARK_FILE);
        if (!Files.exists(path)) {
            return null;
        }
        try {
            return decode(path, ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.LITTLE_ENDIAN));
        } catch (final IOException ex) {
            throw new JournalException(path + " cannot be read (" + ex + "); check its permissions", ex);
        }
    }

    private static @Nullable MarkFile decode(final Path path, final ByteBuffer bytes) {
        if (bytes.capacity() < PID_OFFSET || isZero(bytes)) {
            return null;
        }
        if (bytes.getInt(MAGIC_OFFSET) != MAGIC) {
            throw new JournalException(
                    path + " is not the mark file of a journal; choose another --dir, or restore the file");
        }
        final int level = bytes.getInt(LEVEL_OFFSET);
        if (level > FeatureLevel.NEWEST) {
            final int release = bytes.capacity() < LENGTH ? 0 : bytes.getInt(RELEASE_OFFSET);
            throw new JournalException("the log in " + path.getParent() + " uses feature level " + level
                    + ", but this program supports levels up to " + FeatureLevel.NEWEST + "; start "
                    + (release == 0 ? "a newer version" : "Stowage " + FeatureLevel.releaseText(release) + " or newer")
                    + ", or choose another --dir");
        }
        if (bytes.capacity() < LENGTH || bytes.getInt(CRC_OFFSET) != crc(bytes)) {
            return null;
        }
        return new MarkFile(
                level,
                bytes.getLong(PID_OFFSET),
                bytes.getLong(START_TIME_OFFSET),
                bytes.getLong(CLUSTER_HIGH_OFFSET),
                bytes.getLong(CLUSTER_LOW_OFFSET),
                bytes.getLong(CLOSED_POSITION_OFFSET));
    }

    /** Writes the mark file in place, and optionally flushes it. */
    void write(final Path directory, final boolean isForced) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(LENGTH).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(MAGIC_OFFSET, MAGIC);
        bytes.putInt(LEVEL_OFFSET, level);
        bytes.putLong(PID_OFFSET, pid);
        bytes.putLong(START_TIME_OFFSET, startTimeMs);
        bytes.putLong(CLUSTER_HIGH_OFFSET, clusterHigh);
        bytes.putLong(CLUSTER_LOW_OFFSET, clusterLow);
        bytes.putLong(CLOSED_POSITION_OFFSET, closedPosition);
        bytes.putInt(CRC_OFFSET, crc(bytes));
        bytes.putInt(RELEASE_OFFSET, FeatureLevel.release(level));
        try (FileChannel channel = FileChannel.open(
                directory.resolve(JournalFiles.MARK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(bytes, 0);
            if (isForced) {
                channel.force(true);
            }
        }
    }

    MarkFile withLevel(final int newLevel) {
        return new MarkFile(newLevel, pid, startTimeMs, clusterHigh, clusterLow, closedPosition);
    }

    MarkFile withCluster(final long high, final long low) {
        return new MarkFile(level, pid, startTimeMs, high, low, closedPosition);
    }

    MarkFile withClosedPosition(final long position) {
        return new MarkFile(level, pid, startTimeMs, clusterHigh, clusterLow, position);
    }

    private static boolean isZero(final ByteBuffer bytes) {
        for (int i = 0; i < bytes.capacity(); i++) {
            if (bytes.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    private static int crc(final ByteBuffer bytes) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, CRC_OFFSET));
        return (int) crc.getValue();
    }
}
