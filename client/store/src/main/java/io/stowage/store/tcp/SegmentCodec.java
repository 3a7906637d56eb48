package io.stowage.store.tcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.codecs.Tier;
import io.stowage.codecs.segment.FailureDecoder;
import io.stowage.codecs.segment.FailureEncoder;
import io.stowage.codecs.segment.MessageHeaderDecoder;
import io.stowage.codecs.segment.MessageHeaderEncoder;
import io.stowage.codecs.segment.ReplyDecoder;
import io.stowage.codecs.segment.ReplyEncoder;
import io.stowage.codecs.segment.RequestDecoder;
import io.stowage.codecs.segment.RequestEncoder;
import io.stowage.codecs.segment.WireOperation;
import io.stowage.codecs.segment.WireStatus;
import io.stowage.codecs.segment.WireTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Turns requests and replies into SBE messages and back, also for a transport of your own. A reply omits the blocks that
 * are zeros, so the holes of a thin segment take no bandwidth. Thread-safe.
 */
public final class SegmentCodec {
    /** The most data in a request or reply. It also bounds a listing, to three million segments. */
    public static final int MAX_DATA_BYTES = 64 << 20;

    /** The longest message. */
    public static final int MAX_MESSAGE_BYTES = MAX_DATA_BYTES + (4 << 10);

    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ENTRY_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final int MAX_TEXT_CHARS = 1_000;

    private SegmentCodec() {}

    /**
     * {@return the message for a request}
     *
     * @param request the request.
     * @throws IOException if it has or asks for more than {@link #MAX_DATA_BYTES}.
     */
    public static byte[] encode(final SegmentRequest request) throws IOException {
        checkLength(request);
        final byte[] data = request.data();
        final byte[] message = new byte[HEADER_BYTES + RequestEncoder.BLOCK_LENGTH + Integer.BYTES + data.length];
        new RequestEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderEncoder())
                .extent(request.extent())
                .epoch(request.token().epoch())
                .sequence(request.token().sequence())
                .expectedGeneration(request.expectedGeneration())
                .generation(request.generation())
                .rangeOffset(request.offset())
                .rangeLength(request.length())
                .manager(request.manager())
                .chunk(request.chunk())
                .operation(WireOperation.valueOf(request.operation().name()))
                .tier(WireTier.valueOf(request.tier().name()))
                .putData(data, 0, data.length);
        return message;
    }

    /**
     * {@return the request in a message}
     *
     * @param message its remaining bytes are one message. Its position stays as it is.
     * @throws IOException if the message is malformed, too long, or has an operation that this version does not know.
     */
    public static SegmentRequest decodeRequest(final ByteBuffer message) throws IOException {
        final DirectBuffer bytes = wrap(message);
        requireType(bytes, RequestDecoder.TEMPLATE_ID, RequestDecoder.BLOCK_LENGTH);
        final RequestDecoder fields = new RequestDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder());
        try {
            return checkLength(new SegmentRequest(
                    SegmentRequest.Operation.valueOf(fields.operation().name()),
                    fields.manager(),
                    fields.chunk(),
                    tierOf(fields.tier()),
                    fields.extent(),
                    new FencingToken(fields.epoch(), fields.sequence()),
                    fields.expectedGeneration(),
                    fields.generation(),
                    fields.rangeOffset(),
                    fields.rangeLength(),
                    variable(bytes, fields.limit())));
        } catch (final IllegalArgumentException invalid) {
            throw new IOException("the request is invalid, or from a later version: " + invalid.getMessage(), invalid);
        }
    }

    private static Tier tierOf(final WireTier tier) throws IOException {
        require(tier != WireTier.SBE_UNKNOWN && tier != WireTier.NULL_VAL);
        return Tier.valueOf(tier.name());
    }

    private static SegmentRequest checkLength(final SegmentRequest request) throws IOException {
        // Only a creation's length needs no memory.
        final long length = request.operation() == SegmentRequest.Operation.CREATE ? 0 : request.length();
        checkLength(Math.max(length, request.data().length));
        return request;
    }

    private static void checkLength(final long bytes) throws IOException {
        if (bytes > MAX_DATA_BYTES) {
            throw new IOException("a message may carry " + MAX_DATA_BYTES + " bytes, found " + bytes);
        }
    }

    /**
     * {@return the message for a reply}
     *
     * @param reply the reply.
     * @throws IOException if its data or listing exceeds {@link #MAX_DATA_BYTES}.
     */
    public static byte[] encode(final SegmentReply reply) throws IOException {
        final long listingBytes = (long) reply.segments().size() * ENTRY_BYTES;
        checkLength(listingBytes + reply.data().length);
        final SparseData data = SparseData.of(reply.data());
        final byte[] message = new byte
                [HEADER_BYTES
                        + ReplyEncoder.BLOCK_LENGTH
                        + (int) listingBytes
                        + 3 * Integer.BYTES
                        + data.holes().length
                        + data.rest().length];
        final ReplyEncoder fields = new ReplyEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderEncoder())
                .epoch(reply.epoch())
                .generation(reply.generation())
                .fullLength(reply.data().length)
                .status(WireStatus.valueOf(reply.status().name()));
        final ByteBuffer listing = ByteBuffer.allocate((int) listingBytes).order(ByteOrder.LITTLE_ENDIAN);
        reply.segments()
                .forEach(each -> listing.putLong(each.extent())
                        .putLong(each.generation())
                        .putInt(each.chunk()));
        fields.putSegments(listing.array(), 0, listing.capacity())
                .putHoles(data.holes(), 0, data.holes().length)
                .putData(data.rest(), 0, data.rest().length);
        return message;
    }

    /**
     * {@return the message that takes the place of a reply}
     *
     * @param failure why the daemon has no reply.
     */
    public static byte[] encodeFailure(final Throwable failure) {
        final String full = failure instanceof IOException
                ? Objects.requireNonNullElseGet(failure.getMessage(), failure::toString)
                : failure.toString();
        final byte[] text =
                full.substring(0, Math.min(full.length(), MAX_TEXT_CHARS)).getBytes(UTF_8);
        final byte[] message = new byte[HEADER_BYTES + Integer.BYTES + text.length];
        new FailureEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderEncoder())
                .putText(text, 0, text.length);
        return message;
    }

    /**
     * {@return the reply in a message}
     *
     * @param message its remaining bytes are one message. Its position stays as it is.
     * @throws IOException with the daemon's text if the message is a failure, and if it is malformed.
     */
    public static SegmentReply decodeReply(final ByteBuffer message) throws IOException {
        final DirectBuffer bytes = wrap(message);
        if (templateOf(bytes) == FailureDecoder.TEMPLATE_ID) {
            final int textAt = new FailureDecoder()
                    .wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder())
                    .limit();
            throw new IOException(new String(variable(bytes, textAt), UTF_8));
        }
        requireType(bytes, ReplyDecoder.TEMPLATE_ID, ReplyDecoder.BLOCK_LENGTH);
        final ReplyDecoder fields = new ReplyDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder());
        final WireStatus status = fields.status();
        require(status != WireStatus.SBE_UNKNOWN && status != WireStatus.NULL_VAL);
        require(fields.fullLength() >= 0 && fields.fullLength() <= MAX_DATA_BYTES);
        final byte[] listing = variable(bytes, fields.limit());
        final byte[] holes = variable(bytes, fields.limit() + Integer.BYTES + listing.length);
        final byte[] rest = variable(bytes, fields.limit() + 2 * Integer.BYTES + listing.length + holes.length);
        return new SegmentReply(
                SegmentReply.Status.valueOf(status.name()),
                fields.epoch(),
                fields.generation(),
                new SparseData(holes, rest).expand(fields.fullLength()),
                segmentsIn(listing));
    }

    private static List<StoredSegment> segmentsIn(final byte[] listing) throws IOException {
        require(listing.length % ENTRY_BYTES == 0);
        final List<StoredSegment> segments = new ArrayList<>(listing.length / ENTRY_BYTES);
        for (final ByteBuffer entries = ByteBuffer.wrap(listing).order(ByteOrder.LITTLE_ENDIAN);
                entries.hasRemaining(); ) {
            final long extent = entries.getLong();
            final long generation = entries.getLong();
            segments.add(new StoredSegment(extent, entries.getInt(), generation));
        }
        return segments;
    }

    // Every length is checked here, because an application may have switched off Agrona's bounds checks.

    private static DirectBuffer wrap(final ByteBuffer message) throws IOException {
        require(message.remaining() >= HEADER_BYTES && message.remaining() <= MAX_MESSAGE_BYTES);
        return new UnsafeBuffer(message, message.position(), message.remaining());
    }

    private static int templateOf(final DirectBuffer bytes) throws IOException {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(bytes, 0);
        require(header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && HEADER_BYTES + header.blockLength() <= bytes.capacity());
        return header.templateId();
    }

    private static byte[] variable(final DirectBuffer bytes, final int at) throws IOException {
        require(bytes.capacity() - at >= Integer.BYTES);
        final int length = bytes.getInt(at, ByteOrder.LITTLE_ENDIAN);
        require(length >= 0 && length <= bytes.capacity() - at - Integer.BYTES);
        final byte[] content = new byte[length];
        bytes.getBytes(at + Integer.BYTES, content);
        return content;
    }

    private static void requireType(final DirectBuffer bytes, final int template, final int blockLength)
            throws IOException {
        require(templateOf(bytes) == template
                && new MessageHeaderDecoder().wrap(bytes, 0).blockLength() >= blockLength);
    }

    static void require(final boolean isWellFormed) throws IOException {
        if (!isWellFormed) {
            throw new IOException("the message is malformed; is the other side a Stowage transport?");
        }
    }
}
