package io.stowage.engine.local;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CancelRemovalEncoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.CompleteRemovalEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.IsolateEncoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MaintenanceEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.RegisterNodeEncoder;
import io.stowage.codecs.RemoveChunkEncoder;
import io.stowage.codecs.RemoveEmEncoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReportSpaceBeginEncoder;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResetPoolConfigEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.SetPoolConfigEncoder;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SegmentRowsWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.command.Frame;
import io.stowage.engine.command.Replies;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Sends one command at a time to an engine and keeps its reply. A subclass provides the transport.
 *
 * <p>A command with fixed fields is one method, which returns the result. A command with rows or many fields is begun,
 * filled in and submitted:
 *
 * <pre>{@code
 * final ReserveForAllocationWriter request = commander.allocation(sender, version);
 * request.item(spaceClass).extents(64).replicas((short) 3);
 * commander.submit(request.encodedLength());
 * }</pre>
 *
 * <p>Use {@link #begin} for any other message. Frequent commands do not allocate. Not thread-safe.
 */
public abstract class Commander {

    private static final int MAX_COMMAND_LENGTH = 1 << 20;
    private static final int BODY_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MAX_COMMAND_LENGTH]);
    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[Replies.MAX_LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CommandHeaderEncoder commandHeader = new CommandHeaderEncoder();
    private final MessageHeaderDecoder replyMessageHeader = new MessageHeaderDecoder().wrap(reply, 0);
    private final ReplyHeaderDecoder replyHeader = new ReplyHeaderDecoder().wrap(reply, BODY_OFFSET);
    private final RegistrationWriter registration = new RegistrationWriter();
    private final KeepAliveWriter keepAlive = new KeepAliveWriter();
    private final ReserveForAllocationWriter allocation = new ReserveForAllocationWriter();
    private final ReserveForRepositionWriter reposition = new ReserveForRepositionWriter();
    private final FreeWriter free = new FreeWriter();
    private final SpaceRowsWriter spaceRows = new SpaceRowsWriter();
    private final SegmentRowsWriter segmentRows = new SegmentRowsWriter();
    private final ConnectEmEncoder connectEm = new ConnectEmEncoder();
    private final EmHeartbeatEncoder heartbeat = new EmHeartbeatEncoder();
    private final RemoveEmEncoder removeEm = new RemoveEmEncoder();
    private final IsolateEncoder isolate = new IsolateEncoder();
    private final ReportSpaceBeginEncoder reportBegin = new ReportSpaceBeginEncoder();
    private final ReportSpaceEndEncoder reportEnd = new ReportSpaceEndEncoder();
    private final SpaceQueryEncoder spaceQuery = new SpaceQueryEncoder();
    private final KeepAliveReplyDecoder alive = new KeepAliveReplyDecoder();
    private final ReserveForAllocationReplyDecoder allocated = new ReserveForAllocationReplyDecoder();
    private final ReserveForRepositionReplyDecoder repositioned = new ReserveForRepositionReplyDecoder();
    private final SpaceReplyDecoder space = new SpaceReplyDecoder();
    private long clusterHigh;
    private long clusterLow;
    private long correlationId;
    private long sessionId;

    /** Creates a commander with no cluster ID; see {@link #cluster}. */
    protected Commander() {}

    /** Delivers the frame at offset 0 to the engine, and passes the reply to {@link #keepReply} before returning. */
    protected abstract void exchange(long session, DirectBuffer frame, int length);

    /** Stores a copy of a reply as the last reply. */
    protected final void keepReply(final DirectBuffer source, final int offset, final int length) {
        reply.putBytes(0, source, offset, length);
    }

    /** Sets the cluster ID that is written into commands. */
    public final void cluster(final long high, final long low) {
        clusterHigh = high;
        clusterLow = low;
    }

    // ---- Any command

    /** Returns the buffer that holds the most recently begun command at offset 0. */
    public final UnsafeBuffer buffer() {
        return buffer;
    }

    /**
     * Wraps {@code encoder} around the shared buffer, zeroes its fields, writes the header for {@code sender}, and
     * returns it. Nothing is sent until {@link #submit}.
     */
    public final <E extends MessageEncoderFlyweight> E begin(final E encoder, final Sender sender) {
        blank(encoder);
        address(commandHeader.wrap(buffer, BODY_OFFSET), sender);
        return encoder;
    }

    /** Fills in a command's header with the cluster ID, the sender and the next correlation ID. */
    public final void address(final CommandHeaderEncoder header, final Sender sender) {
        sessionId = sender.sessionId();
        header.clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .correlationId(++correlationId)
                .incarnation(sender.incarnation())
                .sender(sender.id())
                .role(sender.role());
    }

    /**
     * Sends the most recently begun command. The length excludes the SBE header, as returned by encoders and writers.
     */
    public final ResultCode submit(final int encodedLength) {
        return send(sessionId, buffer, BODY_OFFSET + encodedLength);
    }

    /** Sends a complete frame that the caller has encoded, and returns the result. */
    public final ResultCode send(final long session, final DirectBuffer frame, final int length) {
        exchange(session, frame, length);
        return replyHeader.result();
    }

    /** Throws {@link IllegalStateException} unless the given result of the last command is OK. */
    public final void require(final ResultCode result) {
        if (result != ResultCode.OK) {
            throw new IllegalStateException("command " + Frame.templateId(buffer, 0) + " was answered " + result + " / "
                    + replyHeader.reason());
        }
    }

    /** Returns the correlation ID of the most recently begun command. */
    public final long correlationId() {
        return correlationId;
    }

    final long sessionId() {
        return sessionId;
    }

    final <E extends MessageEncoderFlyweight> E blank(final E encoder) {
        return Blank.message(encoder, buffer, messageHeader);
    }

    // ---- The last reply; valid until the next command

    /** Returns the last reply's frame, at offset 0. */
    public final DirectBuffer reply() {
        return reply;
    }

    /**
     * Returns the last reply's template ID. A command that is refused as a whole may get a plain {@code CommandReply}.
     */
    public final int replyTemplateId() {
        return replyMessageHeader.templateId();
    }

    /** Wraps a decoder around the last reply. Throws {@link IllegalStateException} if the reply is of another type. */
    public final <D extends MessageDecoderFlyweight> D reply(final D decoder) {
        if (replyTemplateId() != decoder.sbeTemplateId()) {
            throw new IllegalStateException("the reply is message " + replyTemplateId() + ", not "
                    + decoder.sbeTemplateId() + ": " + replyHeader.result() + " / " + replyHeader.reason());
        }
        decoder.wrap(reply, BODY_OFFSET, replyMessageHeader.blockLength(), replyMessageHeader.version());
        return decoder;
    }

    /** Returns the chunk ID in the reply to {@link #registerChunk}, or 0 if the registration was refused. */
    public final int registeredChunk() {
        return replyTemplateId() == RegisterChunkReplyDecoder.TEMPLATE_ID
                ? (int) reply(new RegisterChunkReplyDecoder()).chunk()
                : 0;
    }

    /** Returns the log position in the reply to a keepalive, which the chunk echoes to date its next measurement. */
    public final long fence() {
        return reply(alive).fence();
    }

    /** Returns the reply to an {@link #allocation}. */
    public final ReserveForAllocationReplyDecoder allocated() {
        return reply(allocated);
    }

    /** Returns the reply to a {@link #reposition}. */
    public final ReserveForRepositionReplyDecoder repositioned() {
        return reply(repositioned);
    }

    // ---- Operators

    /** Changes a setting of the cluster. */
    public final ResultCode configure(final Sender sender, final ConfigKey key, final long value) {
        return submit(
                begin(new SetConfigEncoder(), sender).value(value).key(key).encodedLength());
    }

    /** Gives the pool with this ID its own value of a setting. */
    public final ResultCode configure(final Sender sender, final int pool, final ConfigKey key, final long value) {
        return submit(begin(new SetPoolConfigEncoder(), sender)
                .value(value)
                .pool(pool)
                .key(key)
                .encodedLength());
    }

    /** Removes the override of a setting from the pool with this ID. */
    public final ResultCode resetOverride(final Sender sender, final int pool, final ConfigKey key) {
        return submit(
                begin(new ResetPoolConfigEncoder(), sender).pool(pool).key(key).encodedLength());
    }

    /** Registers a node; the brick may be empty. */
    public final ResultCode registerNode(
            final Sender sender,
            final IpAddresses.Words ip,
            final String name,
            final String zone,
            final String rack,
            final String brick) {
        final RegisterNodeEncoder node = registration.node(buffer, ip, name, zone, rack, brick);
        address(node.header(), sender);
        return submit(node.encodedLength());
    }

    /** Registers a chunk; an empty pool name means the default pool. {@link #registeredChunk()} then returns its ID. */
    public final ResultCode registerChunk(
            final Sender sender,
            final IpAddresses.Words ip,
            final int port,
            final String pool,
            final long rawCapacityBytes,
            final long capabilities) {
        final RegisterChunkEncoder chunk = registration.chunk(buffer, ip, port, pool);
        address(chunk.header(), sender);
        return submit(chunk.rawCapacityBytes(rawCapacityBytes)
                .capabilities(capabilities)
                .encodedLength());
    }

    /** Excludes a chunk from placement if {@code on}, or else lifts its manual and network isolation. */
    public final ResultCode isolate(final Sender sender, final int chunk, final boolean on) {
        return submit(begin(isolate, sender).chunk(chunk).on(bool(on)).encodedLength());
    }

    /** Puts a node into maintenance for the default time and without a stop check, or takes it out. */
    public final ResultCode maintenance(final Sender sender, final int node, final boolean on) {
        return submit(begin(new MaintenanceEncoder(), sender)
                .node(node)
                .on(bool(on))
                .force(bool(on))
                .encodedLength());
    }

    /** Starts draining a chunk for removal. */
    public final ResultCode removeChunk(final Sender sender, final int chunk) {
        return submit(begin(new RemoveChunkEncoder(), sender).chunk(chunk).encodedLength());
    }

    /** Cancels a chunk's removal. */
    public final ResultCode cancelRemoval(final Sender sender, final int chunk) {
        return submit(begin(new CancelRemovalEncoder(), sender).chunk(chunk).encodedLength());
    }

    /** Deletes a drained chunk and, if {@code withNode}, its node if that has no other chunk. */
    public final ResultCode completeRemoval(final Sender sender, final int chunk, final boolean withNode) {
        return submit(begin(new CompleteRemovalEncoder(), sender)
                .chunk(chunk)
                .removeNode(bool(withNode))
                .encodedLength());
    }

    /** Removes an extent manager with its reported and reserved space. */
    public final ResultCode removeEm(final Sender sender, final int em) {
        return submit(begin(removeEm, sender).em(em).encodedLength());
    }

    /** Starts encoding a query for the space of a chunk; {@link #submit} sends it. */
    public final SpaceQueryEncoder spaceQuery(final Sender sender, final int chunk) {
        return begin(spaceQuery, sender).chunk(chunk);
    }

    /**
     * Queries a chunk's space, and returns one row per tier. Throws {@link IllegalStateException} if the query is
     * refused.
     */
    public final SpaceReplyDecoder.RowsDecoder space(final Sender sender, final int chunk) {
        require(submit(spaceQuery(sender, chunk).encodedLength()));
        return reply(space).rows();
    }

    // ---- Chunks

    /**
     * Starts encoding a keepalive for the sender's chunk. {@code fence} is the log position in the last keepalive reply
     * before measuring, or -1 if there is none.
     */
    public final KeepAliveWriter keepAlive(final Sender sender, final long fence) {
        address(keepAlive.wrap(buffer, sender.id(), fence).header(), sender);
        return keepAlive;
    }

    // ---- Extent managers

    /** Connects an extent manager with the sender's ID and incarnation. */
    public final ResultCode connectEm(final Sender sender) {
        return submit(begin(connectEm, sender).encodedLength());
    }

    /** Sends an empty heartbeat for an extent manager. */
    public final ResultCode heartbeat(final Sender sender) {
        begin(heartbeat, sender).quotasCount(0);
        heartbeat.unusableCount(0);
        return submit(heartbeat.encodedLength());
    }

    /**
     * Starts encoding a request to reserve space for new segments. {@code version} is the extent manager's report
     * counter.
     */
    public final ReserveForAllocationWriter allocation(final Sender sender, final long version) {
        address(allocation.wrap(buffer, version), sender);
        return allocation;
    }

    /**
     * Starts encoding a request to reserve destinations for segments that are rebuilt or moved. {@code version} is the
     * extent manager's report counter.
     */
    public final ReserveForRepositionWriter reposition(
            final Sender sender, final long version, final RepositionKind kind) {
        address(reposition.wrap(buffer, version, kind), sender);
        return reposition;
    }

    /**
     * Starts encoding a release of space reserved for new segments or, if {@code isRx}, for incoming copies.
     * {@code version} is the report counter under which it was reserved.
     */
    public final FreeWriter free(
            final Sender sender,
            final boolean isRx,
            final long version,
            final int spaceClass,
            final long segmentBytes) {
        address(free.wrap(buffer, isRx, version, spaceClass, segmentBytes), sender);
        return free;
    }

    /** Sends the first message of an extent manager's full space report, which {@code version} numbers. */
    public final ResultCode reportBegin(final Sender sender, final long version) {
        return submit(begin(reportBegin, sender).version(version).encodedLength());
    }

    /** Starts encoding a batch of per-chunk totals for the open space report numbered {@code version}. */
    public final SpaceRowsWriter reportRows(final Sender sender, final long version) {
        address(spaceRows.wrap(buffer, false, version), sender);
        return spaceRows;
    }

    /**
     * Sends the last message of the space report numbered {@code version}. {@code checksum} is the sum of what
     * {@link SpaceRowsWriter#row} returned for its {@code rowCount} rows.
     */
    public final ResultCode reportEnd(
            final Sender sender, final long version, final int rowCount, final long checksum) {
        return submit(begin(reportEnd, sender)
                .version(version)
                .checksum(checksum)
                .rowCount(rowCount)
                .encodedLength());
    }

    /**
     * Starts encoding a correction to the last space report. {@code version} is the extent manager's report counter.
     */
    public final SpaceRowsWriter delta(final Sender sender, final long version) {
        address(spaceRows.wrap(buffer, true, version), sender);
        return spaceRows;
    }

    /**
     * Starts encoding a report of segments that were removed, if {@code isRemoval}, or else changed from thick to thin
     * provisioning. {@code version} is the extent manager's report counter.
     */
    public final SegmentRowsWriter segments(final Sender sender, final boolean isRemoval, final long version) {
        address(segmentRows.wrap(buffer, isRemoval, version), sender);
        return segmentRows;
    }

    private static BooleanType bool(final boolean value) {
        return value ? BooleanType.TRUE : BooleanType.FALSE;
    }
}
