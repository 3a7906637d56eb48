package io.stowage.engine.command;

import org.agrona.BitUtil;

/**
 * Computes byte positions in the log.
 *
 * <p>A log starts at 0. Each entry advances the position by its header plus its length, padded to 8 bytes. An entry is
 * identified by its end position, so "everything up to position p" includes the entry with position p.
 */
public final class LogPosition {
    /** Length of a log entry's header, in bytes. */
    public static final int ENTRY_HEADER_LENGTH = 16;

    private LogPosition() {}

    /** Returns the end position of an entry that starts at {@code position} and has {@code length} bytes of payload. */
    public static long after(final long position, final int length) {
        return position + ENTRY_HEADER_LENGTH + BitUtil.align(length, Long.BYTES);
    }
}
