package io.stowage.engine.command;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.engine.ReplySink;
import org.agrona.DirectBuffer;

/**
 * The command at hand: where it stands in the log, who sent it, where its frame lies. One object, wrapped anew for every
 * command; valid until the next.
 */
public final class CommandContext {
    private final CommandHeaderDecoder header = new CommandHeaderDecoder();
    private final FrameBuffer frame = new FrameBuffer();
    private ReplySink sink = ReplySink.NONE;
    private int length;
    private long position;
    private long timestampMs;
    private long sessionId;

    /** Creates a context that holds nothing yet. */
    public CommandContext() {}

    /**
     * Points the context at a command.
     *
     * @param sessionId that sent it; 0: the host.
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

    /** The frame, from its SBE header on. */
    public DirectBuffer buffer() {
        return frame;
    }

    /** Where the message starts, behind the SBE header. */
    public int messageOffset() {
        return Frame.COMMAND_HEADER_OFFSET;
    }

    /** Length of the frame, bytes. */
    public int length() {
        return length;
    }

    /** Length of the root block, bytes. */
    public int blockLength() {
        return Frame.blockLength(frame, 0);
    }

    /** Schema version of the sender. */
    public int version() {
        return Frame.version(frame, 0);
    }

    /** Position in the log, after the command, bytes. */
    public long position() {
        return position;
    }

    /** Time of the log entry, milliseconds. */
    public long timestampMs() {
        return timestampMs;
    }

    /** Session that sent it: id; 0: the host. */
    public long sessionId() {
        return sessionId;
    }

    /** Where replies go. */
    public ReplySink sink() {
        return sink;
    }

    /** Cluster, sender and correlation; only for commands and queries whose shape was checked. */
    public CommandHeaderDecoder header() {
        return header;
    }

    /** The correlation id, where the frame is long enough to have one: id, or 0. */
    public long correlationId() {
        return length >= Frame.MIN_COMMAND_LENGTH ? header.correlationId() : 0;
    }

    /** Reads a yes or no: true for TRUE. */
    public static boolean isTrue(final BooleanType value) {
        return value == BooleanType.TRUE;
    }
}
