package io.stowage.engine.snapshot;

import io.stowage.engine.state.FeatureLevel;
import java.nio.ByteOrder;
import net.openhft.hashing.LongHashFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Defines the snapshot format, which is little-endian. The numbers below are byte offsets.
 *
 * <pre>
 *  header, 64 bytes
 *   0 magic "STOWSNAP"    8 format number            12 number of tables
 *  16 log position       24 timestamp, ms            32 number of entries applied
 *  40 state hash         48 XXH3 of bytes 0 to 47    56 zeros
 *  then for each table, in the engine's order
 *   0 length in bytes     4 zeros                     8 XXH3 of the table's bytes
 *  16 the table's bytes: its header and its rows up to the high-water mark
 * </pre>
 *
 * Indexes are rebuilt from the rows and are not stored. The feature level determines the set of tables and their row
 * lengths, so version 0.1 can read what a newer version writes at level 1.
 */
public final class SnapshotLayout {
    static final long MAGIC = 0x50414E53574F5453L;

    /** The last format number that predates all releases. A snapshot's format is this number plus its feature level. */
    private static final int UNRELEASED_FORMAT = 5;

    static final int MAGIC_OFFSET = 0;
    static final int VERSION_OFFSET = MAGIC_OFFSET + Long.BYTES;
    static final int TABLES_OFFSET = VERSION_OFFSET + Integer.BYTES;
    static final int POSITION_OFFSET = TABLES_OFFSET + Integer.BYTES;
    static final int TIMESTAMP_OFFSET = POSITION_OFFSET + Long.BYTES;
    static final int COMMANDS_OFFSET = TIMESTAMP_OFFSET + Long.BYTES;
    static final int STATE_HASH_OFFSET = COMMANDS_OFFSET + Long.BYTES;
    static final int HEADER_HASH_OFFSET = STATE_HASH_OFFSET + Long.BYTES;
    static final int ZEROS_OFFSET = HEADER_HASH_OFFSET + Long.BYTES;
    static final int HEADER_LENGTH = 64;

    static final int TABLE_LENGTH_OFFSET = 0;
    static final int TABLE_ZEROS_OFFSET = TABLE_LENGTH_OFFSET + Integer.BYTES;
    static final int TABLE_HASH_OFFSET = 8;
    static final int TABLE_HEADER_LENGTH = 16;

    private SnapshotLayout() {}

    public static int format(final int level) {
        return UNRELEASED_FORMAT + level;
    }

    /** Returns the feature level at which the snapshot was taken. */
    static int level(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + VERSION_OFFSET, ByteOrder.LITTLE_ENDIAN) - UNRELEASED_FORMAT;
    }

    /** Returns why a snapshot of this feature level cannot be read, or null if it can. */
    static @Nullable String levelFault(final int level) {
        if (level < FeatureLevel.V0_1) {
            return "its format is " + format(level) + ", older than that of any released version";
        }
        return level <= FeatureLevel.NEWEST
                ? null
                : "it was taken at feature level " + level + ", and this program knows levels up to "
                        + FeatureLevel.NEWEST + "; start a newer version of Stowage";
    }

    /** Returns the hash of the header bytes that precede the header's own hash field. */
    static long headerHash(final DirectBuffer buffer, final int offset) {
        final byte[] hashed = new byte[HEADER_HASH_OFFSET];
        buffer.getBytes(offset, hashed);
        return LongHashFunction.xx3().hashBytes(hashed);
    }
}
