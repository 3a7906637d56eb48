package io.stowage.client.blocking;

import static io.stowage.client.blocking.internal.QuerySender.outcome;

import io.stowage.client.OperatorClient;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.client.space.ReserveRequest;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.PoolReplyDecoder;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A synchronous operator client for scripts, tools and tests. Nothing polls between calls, so a pause longer than the
 * server's session timeout ends the session; the next call reconnects automatically.
 *
 * <p>Commands return their outcome, including a refusal. Queries throw a {@link StowageException} if they are refused.
 * All calls throw one on timeout. Use it from one thread at a time.
 */
public final class BlockingOperator extends BlockingQueries implements AutoCloseable {
    private final BlockingCalls calls;
    private final OperatorClient client;

    private BlockingOperator(final BlockingCalls calls) {
        super(calls);
        this.calls = calls;
        client = calls.client();
    }

    /**
     * Connects and blocks until the session is open.
     *
     * @param session the connection settings.
     * @param timeoutNs the timeout for connecting and for each later call, in nanoseconds.
     * @return the connected operator.
     * @throws StowageException if the connection is refused or times out; the message gives the cause and the remedy.
     */
    public static BlockingOperator connect(final SessionContext session, final long timeoutNs) {
        return new BlockingOperator(new BlockingCalls(session, timeoutNs));
    }

    /** {@return the UUID of the server's cluster} */
    public UUID clusterId() {
        return client.clusterId();
    }

    /**
     * Returns the last known leader of the cluster. {@link #poll()} picks up leader changes.
     *
     * @return the member id, or -1 for a standalone server.
     */
    public int leaderMember() {
        return calls.leaderMember();
    }

    /**
     * Keeps the session alive. Call it every few seconds while no other calls are made.
     *
     * @return the amount of work done; 0 if idle.
     */
    public int poll() {
        return calls.poll();
    }

    @Override
    public void close() {
        calls.close();
    }

    /**
     * Registers a node.
     *
     * @param ip the node's data IP address.
     * @param name its host name.
     * @param zone its zone.
     * @param rack its rack.
     * @param brick its chassis, or empty if it has none.
     * @return the outcome and the node id.
     */
    public Created registerNode(
            final String ip, final String name, final String zone, final String rack, final String brick) {
        final FrameReader reply = calls.call(() -> client.registerNode(ip, name, zone, rack, brick));
        if (reply.templateId() != RegisterNodeReplyDecoder.TEMPLATE_ID) {
            return new Created(outcome(calls.reply()), 0);
        }
        final RegisterNodeReplyDecoder decoder =
                new RegisterNodeReplyDecoder().wrapAndApplyHeader(calls.reply(), 0, reply.header());
        return new Created(outcome(decoder.header(), decoder.expected(), decoder.found()), (int) decoder.node());
    }

    /**
     * Registers a chunk.
     *
     * @param ip the data IP address of its node.
     * @param port the chunk's port.
     * @param pool the pool name, or empty for the default pool.
     * @param rawCapacityBytes the raw capacity that counts against the licence, or 0 if not known yet.
     * @param capabilities the capability bit mask.
     * @return the outcome and the chunk id.
     */
    public Created registerChunk(
            final String ip, final int port, final String pool, final long rawCapacityBytes, final long capabilities) {
        return registerChunk(0, ip, port, pool, rawCapacityBytes, capabilities);
    }

    /**
     * Registers a chunk under its previous id, after the server's state was lost and the server restarted empty.
     *
     * @param previousId the id by which extent managers know the chunk, or 0 for a new chunk.
     * @param ip the data IP address of its node.
     * @param port the chunk's port.
     * @param pool the pool name, or empty for the default pool.
     * @param rawCapacityBytes the raw capacity that counts against the licence, or 0 if not known yet.
     * @param capabilities the capability bit mask.
     * @return the outcome and the chunk id, which differs from {@code previousId} if that id cannot be assigned.
     */
    public Created registerChunk(
            final int previousId,
            final String ip,
            final int port,
            final String pool,
            final long rawCapacityBytes,
            final long capabilities) {
        final FrameReader reply =
                calls.call(() -> client.registerChunk(previousId, ip, capabilities, rawCapacityBytes, port, pool));
        if (reply.templateId() != RegisterChunkReplyDecoder.TEMPLATE_ID) {
            return new Created(outcome(calls.reply()), 0);
        }
        final RegisterChunkReplyDecoder decoder =
                new RegisterChunkReplyDecoder().wrapAndApplyHeader(calls.reply(), 0, reply.header());
        return new Created(outcome(decoder.header(), decoder.expected(), decoder.found()), (int) decoder.chunk());
    }

    /**
     * Creates a storage pool.
     *
     * @param name the pool name.
     * @return the outcome and the pool id.
     */
    public Created createPool(final String name) {
        final FrameReader reply = calls.call(() -> client.createPool(name));
        if (reply.templateId() != PoolReplyDecoder.TEMPLATE_ID) {
            return new Created(outcome(calls.reply()), 0);
        }
        final PoolReplyDecoder decoder = new PoolReplyDecoder().wrapAndApplyHeader(calls.reply(), 0, reply.header());
        return new Created(outcome(decoder.header(), decoder.expected(), decoder.found()), (int) decoder.pool());
    }

    /**
     * Changes a cluster setting. Pools that override it keep their own value.
     *
     * @param key the setting.
     * @param value the new value, in the setting's unit.
     * @return the outcome.
     */
    public Outcome configure(final ConfigKey key, final long value) {
        return command(() -> client.configure(key, value));
    }

    /**
     * Gives a pool its own value of a setting.
     *
     * @param pool the pool id.
     * @param key the setting.
     * @param value the pool's value, in the setting's unit. It stays an override even if it equals the cluster's.
     * @return the outcome; its reason is {@code CLUSTER_WIDE_SETTING} if no pool can override the setting.
     */
    public Outcome configurePool(final int pool, final ConfigKey key, final long value) {
        return command(() -> client.configurePool(pool, key, value));
    }

    /**
     * Removes a pool's own value of a setting, if it has one, so that the cluster's applies.
     *
     * @param pool the pool id.
     * @param key the setting.
     * @return the outcome.
     */
    public Outcome resetPoolConfig(final int pool, final ConfigKey key) {
        return command(() -> client.resetPoolConfig(pool, key));
    }

    /**
     * Sends any command of {@link #client()} that has no reply type of its own, and waits for the outcome.
     *
     * @param send sends the command and returns its correlation id or an offer code; called again while the channel is
     *     full.
     * @return the outcome.
     */
    public Outcome command(final LongSupplier send) {
        calls.call(send);
        return outcome(calls.reply());
    }

    /**
     * Returns the underlying client, for use with {@link #command}: {@code operator.command(() ->
     * operator.client().removeChunk(7))}.
     *
     * @return the client; do not poll it.
     */
    public OperatorClient client() {
        return client;
    }

    /**
     * Sends any frame and waits for the reply frame.
     *
     * @param frame the buffer that contains the command; the cluster, role and correlation id are filled in.
     * @param offset the offset of the message header, in bytes.
     * @param length the length of the frame, in bytes.
     * @return a copy of the reply frame.
     */
    public DirectBuffer call(final MutableDirectBuffer frame, final int offset, final int length) {
        calls.call(() -> client.offerCommand(frame, offset, length));
        final byte[] copy = new byte[calls.replyLength()];
        calls.reply().getBytes(0, copy);
        return new UnsafeBuffer(copy);
    }

    /**
     * Reserves space on behalf of an extent manager, if the server permits that.
     *
     * @param request a request with at least one item.
     * @param em the extent manager id.
     * @param incarnation the extent manager's incarnation.
     * @param version the space version.
     * @return the outcome and the locations.
     * @apiNote For operator tools. A service that stores data uses {@link io.stowage.client.keeper.ExtentKeeper#allocate}.
     */
    public Allocation reserve(final ReserveRequest request, final int em, final long incarnation, final long version) {
        final FrameReader reply = calls.call(() -> client.reserveForAllocation(request, em, incarnation, version));
        if (reply.templateId() != ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            return new Allocation(outcome(calls.reply()), List.of());
        }
        final ReserveForAllocationReplyDecoder decoder =
                new ReserveForAllocationReplyDecoder().wrapAndApplyHeader(calls.reply(), 0, reply.header());
        final Outcome outcome = outcome(decoder.header(), decoder.expected(), decoder.found());
        return new Allocation(outcome, AllocatedItem.listOf(decoder));
    }

    /**
     * Releases reserved space on behalf of an extent manager, if the server permits that.
     *
     * @param em the extent manager id.
     * @param incarnation the extent manager's incarnation.
     * @param version the space version under which the segments were reserved.
     * @param spaceClass the space class; see {@link io.stowage.client.space.SpaceClass}.
     * @param segmentBytes the nominal size of each segment.
     * @param chunks one chunk id for each segment.
     * @return the outcome.
     */
    public Outcome free(
            final int em,
            final long incarnation,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int... chunks) {
        return command(() -> client.freeForAllocation(em, incarnation, version, spaceClass, segmentBytes, chunks));
    }

    /**
     * Registers an extent manager from this operator session, as if it had connected itself, if the server permits
     * that.
     *
     * @param em the extent manager id.
     * @param incarnation the extent manager's incarnation.
     * @return the outcome, and the space version of its last report.
     */
    public EmConnection connectEm(final int em, final long incarnation) {
        final FrameReader reply = calls.call(() -> client.connectEm(em, incarnation));
        if (reply.templateId() != ConnectEmReplyDecoder.TEMPLATE_ID) {
            return new EmConnection(outcome(calls.reply()), 0, 0);
        }
        final ConnectEmReplyDecoder decoder =
                new ConnectEmReplyDecoder().wrapAndApplyHeader(calls.reply(), 0, reply.header());
        final Outcome outcome = outcome(decoder.header(), decoder.expected(), decoder.found());
        return new EmConnection(outcome, decoder.lastVersion(), decoder.extentBytes());
    }
}
