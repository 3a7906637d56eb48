package io.stowage.engine.command;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandHeaderDecoder;
import net.openhft.hashing.LongHashFunction;
import org.agrona.DirectBuffer;

/**
 * The command being processed, with its log position, time, session and reply sink. One instance is reused, so its
 * contents are valid only until the next command.
 */
public final class CommandContext {
    private final CommandHeaderDecoder header = new CommandHeaderDecoder();
    private final FrameBuffer frame = new FrameBuffer();
    private ReplySink sink = ReplySink.NONE;
    private int length;
    private long position;
    private long timestampMs;
    private long sessionId;

    public CommandContext() {}

    /**
     * Points the context at a command.
     *
     * @param sessionId the session that sent it, or 0 for the server itself.
     */
    public void wrap(
            final long position,
            final long timestampMs,
            final long sessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ReplySink sink) {
        this.position = position;
        this.timestampMs = timestampMs;
        this.sessionId = sessionId;
        this.length = length;
        this.sink = sink;
        frame.wrap(buffer, offset, length);
        if (length >= Frame.MIN_COMMAND_LENGTH) {
            header.wrap(frame, Frame.COMMAND_HEADER_OFFSET);
        }
    }

    /** Returns the frame, with its SBE header at offset 0. */
    public DirectBuffer buffer() {
        return frame;
    }

    /** Returns the offset of the message body, after the SBE header. */
    public int messageOffset() {
        return Frame.COMMAND_HEADER_OFFSET;
    }

    /** Returns the frame's length in bytes. */
    public int length() {
        return length;
    }

    /** Returns the length of the SBE root block in bytes. */
    public int blockLength() {
        return Frame.blockLength(frame, 0);
    }

    /** Returns the sender's schema version. */
    public int version() {
        return Frame.version(frame, 0);
    }

    /**
     * Returns the log position after the command, in bytes. For a query or unlogged keepalive, it is that of the last
     * applied entry.
     */
    public long position() {
        return position;
    }

    /** Returns the command's log time. For a query or unlogged keepalive, it is that of the last applied entry. */
    public long timestampMs() {
        return timestampMs;
    }

    /** Returns the session that sent the command, or 0 for the server itself. */
    public long sessionId() {
        return sessionId;
    }

    /** Redirects the replies and events of the current command. */
    public void sink(final ReplySink value) {
        sink = value;
    }

    public ReplySink sink() {
        return sink;
    }

    /**
     * Returns the header with the cluster ID, sender and correlation ID. Valid only for commands and queries that have
     * passed {@link CommandShape#check}.
     */
    public CommandHeaderDecoder header() {
        return header;
    }

    /** Returns the correlation ID, or 0 if the frame is too short to have one. */
    public long correlationId() {
        return length >= Frame.MIN_COMMAND_LENGTH ? header.correlationId() : 0;
    }

    /** Returns a hash of the frame's bytes. */
    public long fingerprint() {
        final byte[] array = frame.byteArray();
        return array == null
                ? LongHashFunction.xx3().hashMemory(frame.addressOffset(), length)
                : LongHashFunction.xx3().hashBytes(array, frame.wrapAdjustment(), length);
    }

    public static boolean isTrue(final BooleanType value) {
        return value == BooleanType.TRUE;
    }
}
