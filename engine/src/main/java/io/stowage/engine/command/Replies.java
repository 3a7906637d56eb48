package io.stowage.engine.command;

import io.stowage.codecs.CommandReplyEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import org.agrona.MutableDirectBuffer;

/**
 * Owns the buffer in which all replies and events are encoded, and sends them, including the generic
 * {@code CommandReply}.
 */
public final class Replies {
    /** The maximum length of a reply in bytes. Listings are split into pages. */
    public static final int MAX_LENGTH = 512 * 1024;

    /** The maximum length of one page of a listing in bytes, kept small to suit Aeron term buffers. */
    public static final int MAX_PAGE_LENGTH = 60 * 1024;

    private final FrameBuffer buffer = new FrameBuffer(new byte[MAX_LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CommandReplyEncoder commandReply = new CommandReplyEncoder();

    public Replies() {}

    /** Returns the buffer to encode into, from offset 0. */
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Returns the SBE header encoder for {@code wrapAndApplyHeader}. */
    public MessageHeaderEncoder messageHeader() {
        return messageHeader;
    }

    /** Fills in the header of a reply. */
    public static void fill(
            final ReplyHeaderEncoder header,
            final CommandContext command,
            final ResultCode result,
            final Reason reason) {
        header.correlationId(command.correlationId())
                .position(command.position())
                .reason(reason)
                .result(result);
        for (int i = 0; i < ReplyHeaderEncoder.reservedLength(); i++) {
            header.reserved(i, (short) 0);
        }
    }

    /**
     * Sends the encoded reply to the command's session.
     *
     * @param encodedLength the message's length without the SBE header.
     */
    public void send(final CommandContext command, final int encodedLength) {
        command.sink().onReply(command.sessionId(), buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
    }

    /**
     * Sends the encoded event to every session of a role.
     *
     * @param encodedLength the message's length without the SBE header.
     */
    public void announce(final CommandContext command, final Role role, final int encodedLength) {
        command.sink().onEvent(role, 0, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
    }

    /** Sends a {@code CommandReply} with a result, a reason, and the two values that detail the reason. */
    public void send(
            final CommandContext command,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        commandReply.wrapAndApplyHeader(buffer, 0, messageHeader);
        fill(commandReply.header(), command, result, reason);
        commandReply.expected(expected).found(found);
        send(command, commandReply.encodedLength());
    }

    /** Sends a {@code CommandReply} with only a result code. */
    public void send(final CommandContext command, final ResultCode result) {
        send(command, result, Reason.NONE, 0, 0);
    }
}
