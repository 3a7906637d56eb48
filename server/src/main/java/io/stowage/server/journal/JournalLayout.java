package io.stowage.server.journal;

import org.agrona.BitUtil;

/**
 * The binary format of a journal batch, which is one Chronicle Queue excerpt, and of its log entries. All fields are
 * little-endian. The checksum also covers the magic and version, which are hashed last.
 *
 * <p>A batch:
 *
 * <pre>
 *   0                   1                   2                   3
 *   0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1
 *  +---------------+-----------------------------------------------+
 *  |    Version    |                Magic ("JWS")                  |
 *  +---------------+-----------------------------------------------+
 *  |              CRC32C of everything after this field            |
 *  +---------------------------------------------------------------+
 *  |                        Start Position                         |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                    Timestamp (ms since 1970)                  |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                          Entry Count                          |
 *  +---------------------------------------------------------------+
 *  |                 Byte Length (of all log entries)              |
 *  +---------------------------------------------------------------+
 *  |                         Log Entries                          ...
 * ...                                                              |
 *  +---------------------------------------------------------------+
 * </pre>
 *
 * <p>A log entry:
 *
 * <pre>
 *   0                   1                   2                   3
 *   0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1
 *  +---------------------------------------------------------------+
 *  |              Length (of the command, unpadded)                |
 *  +---------------------------------------------------------------+
 *  |                   Flags (the caller's own)                    |
 *  +---------------------------------------------------------------+
 *  |                          Session Id                           |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |               Command, zero-padded to 8 bytes                ...
 * ...                                                              |
 *  +---------------------------------------------------------------+
 * </pre>
 *
 * <p>A position counts the bytes of log entries since the log began: each entry adds {@code 16 + align(length, 8)}, and
 * batch headers add nothing. An entry's own position is its exclusive end, so the position of the last applied entry is
 * also where a reader continues.
 */
public final class JournalLayout {
    /** Format version that this program writes, and the newest that it reads. */
    public static final int VERSION = 1;

    /** The alignment of log positions and of entries within a batch, in bytes. */
    public static final int ALIGNMENT = 8;

    /** Upper 24 bits of a batch's first word; the lower 8 are the version. */
    static final int MAGIC = 0x53574A00;

    static final int MAGIC_MASK = 0xFFFFFF00;
    static final int MAGIC_AND_VERSION = MAGIC | VERSION;

    static final int MAGIC_OFFSET = 0;
    static final int CRC_OFFSET = MAGIC_OFFSET + Integer.BYTES;
    static final int START_POSITION_OFFSET = CRC_OFFSET + Integer.BYTES;
    static final int TIMESTAMP_OFFSET = START_POSITION_OFFSET + Long.BYTES;
    static final int ENTRY_COUNT_OFFSET = TIMESTAMP_OFFSET + Long.BYTES;
    static final int BYTE_LENGTH_OFFSET = ENTRY_COUNT_OFFSET + Integer.BYTES;

    /** Length of a batch's header in bytes. */
    public static final int BATCH_HEADER_LENGTH = BYTE_LENGTH_OFFSET + Integer.BYTES;

    /** The offset of the command's length, an int, within an entry. */
    public static final int ENTRY_LENGTH_OFFSET = 0;

    static final int ENTRY_FLAGS_OFFSET = ENTRY_LENGTH_OFFSET + Integer.BYTES;

    /** The offset of the sender's session ID, a long, within an entry. */
    public static final int ENTRY_SESSION_ID_OFFSET = ENTRY_FLAGS_OFFSET + Integer.BYTES;

    /** Length of an entry's header in bytes. */
    public static final int ENTRY_HEADER_LENGTH = ENTRY_SESSION_ID_OFFSET + Long.BYTES;

    private JournalLayout() {}

    /** Returns how many bytes an entry adds to the log position: its header and the padded command. */
    public static int entryLength(final int length) {
        return ENTRY_HEADER_LENGTH + BitUtil.align(length, ALIGNMENT);
    }

    /**
     * Returns the log position after an entry.
     *
     * @param position the position of the previous entry, or 0 at the start of the log.
     * @param length the unpadded length of the command, in bytes.
     */
    public static long nextPosition(final long position, final int length) {
        return position + entryLength(length);
    }
}
