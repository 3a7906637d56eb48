package io.stowage.client;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.internal.FreeRequest;
import io.stowage.client.space.internal.ItemizedRequest;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.codecs.AcceptLossEncoder;
import io.stowage.codecs.AcceptTableEncoder;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CancelRemovalEncoder;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.CompleteRemovalEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConfigQueryEncoder;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.DeclareLostEncoder;
import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.HoldCapabilityEncoder;
import io.stowage.codecs.IsolateEncoder;
import io.stowage.codecs.LeaveOutOfBalanceEncoder;
import io.stowage.codecs.LicenceQueryEncoder;
import io.stowage.codecs.MaintenanceEncoder;
import io.stowage.codecs.MemberAction;
import io.stowage.codecs.MemberControlEncoder;
import io.stowage.codecs.MemberListQueryEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MoveChunkEncoder;
import io.stowage.codecs.MoveNodeEncoder;
import io.stowage.codecs.NodesQueryEncoder;
import io.stowage.codecs.PauseRebalanceEncoder;
import io.stowage.codecs.PoolConfigQueryEncoder;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.RebalanceWindowEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RemoveChunkEncoder;
import io.stowage.codecs.RemoveChunksEncoder;
import io.stowage.codecs.RemoveEmEncoder;
import io.stowage.codecs.RemoveNodeEncoder;
import io.stowage.codecs.RemovePoolEncoder;
import io.stowage.codecs.RenameNodeEncoder;
import io.stowage.codecs.ReservationsQueryEncoder;
import io.stowage.codecs.ResetPoolConfigEncoder;
import io.stowage.codecs.RevocationKind;
import io.stowage.codecs.RevokeEncoder;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.SetLicenceEncoder;
import io.stowage.codecs.SetMemberListEncoder;
import io.stowage.codecs.SetPoolConfigEncoder;
import io.stowage.codecs.StatusQueryEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.RegistrationWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Encodes the commands and queries of an operator, with one method for each message. {@link OperatorClient} sends them
 * and tracks their replies.
 */
abstract sealed class OperatorCommands permits OperatorClient {
    /**
     * The maximum number of chunks in one call of {@link #removeChunks}. A command of that size fits the smallest
     * channel.
     */
    public static final int MAX_CHUNKS_OF_A_SET = 1_000;

    private final CommandIdentity identity;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CommandHeaderEncoder header = new CommandHeaderEncoder();
    private final RegistrationWriter registrations = new RegistrationWriter();
    private final FreeRequest freeRequest = new FreeRequest();
    private final CommandHeaderDecoder headerDecoder = new CommandHeaderDecoder();

    OperatorCommands(final CommandIdentity identity) {
        this.identity = identity;
    }

    /**
     * Offers a frame and, if it is accepted, tracks it until its reply or timeout. Returns the correlation id, or a
     * negative {@link OfferCode}.
     */
    abstract long send(long correlationId, DirectBuffer frame, int offset, int length);

    /**
     * Sends a command or query that the caller has encoded. Overwrites the correlation id and role in its header, and
     * sets the cluster UUID if that is zero; sender and incarnation are unchanged. Use
     * {@link OperatorListener#onReplyFrame} to decode replies that have no callback of their own.
     *
     * @param frame the buffer that holds the frame.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long offerCommand(final MutableDirectBuffer frame, final int offset, final int length) {
        final long correlationId = identity.nextCorrelationId();
        final int headerOffset = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        headerDecoder.wrap(frame, headerOffset);
        final boolean namesCluster = headerDecoder.clusterHigh() != 0 || headerDecoder.clusterLow() != 0;
        header.wrap(frame, headerOffset).correlationId(correlationId).role(identity.role());
        if (!namesCluster) {
            header.clusterHigh(identity.clusterHigh()).clusterLow(identity.clusterLow());
        }
        return send(correlationId, frame, offset, length);
    }

    /**
     * Requests chunks and space for new extents on behalf of an extent manager, if the server allows that.
     *
     * @param request a request with at least one item.
     * @param em the extent manager's id.
     * @param incarnation the extent manager's incarnation.
     * @param version the space version under which to reserve.
     * @return the correlation id, or a negative {@link OfferCode}.
     * @apiNote For operator tools. A service that stores data uses
     *     {@link io.stowage.client.keeper.ExtentKeeper#allocate}.
     */
    public long reserveForAllocation(
            final ReserveRequest request, final int em, final long incarnation, final long version) {
        if (request.itemCount() == 0) {
            return OfferCode.EMPTY_REQUEST;
        }
        final long correlationId = identity.nextCorrelationId();
        final ItemizedRequest items = SpaceAccess.INSTANCE.itemsOf(request);
        final int length = items.finish(identity, correlationId, version, em, incarnation);
        return send(correlationId, items.buffer(), 0, length);
    }

    /**
     * Releases reserved segments on behalf of an extent manager, if the server allows that.
     *
     * @param em the extent manager's id.
     * @param incarnation the extent manager's incarnation.
     * @param version the space version under which they were reserved.
     * @param spaceClass the {@link io.stowage.client.space.SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param chunks the chunk id of each segment.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long freeForAllocation(
            final int em,
            final long incarnation,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int... chunks) {
        final long correlationId = identity.nextCorrelationId();
        final int length = freeRequest.encodeFor(
                identity, correlationId, em, incarnation, version, spaceClass, segmentBytes, chunks);
        return send(correlationId, freeRequest.buffer(), 0, length);
    }

    /**
     * Registers an extent manager from this operator session, as if it had connected itself, if the server allows that.
     *
     * @param em the extent manager's id.
     * @param incarnation the extent manager's incarnation.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long connectEm(final int em, final long incarnation) {
        final ConnectEmEncoder connect = begin(new ConnectEmEncoder());
        header.incarnation(incarnation).sender(em);
        return send(connect);
    }

    /**
     * Registers a node. Idempotent for the same IP address.
     *
     * @param ip the node's IP address on the data network.
     * @param name the host name.
     * @param zone the zone name.
     * @param rack the name of the rack within the zone.
     * @param brick the name of the chassis within the rack; empty for none.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long registerNode(
            final String ip, final String name, final String zone, final String rack, final String brick) {
        return send(writeHeader(registrations.node(
                buffer,
                IpAddresses.parse(ip),
                checkedName(name),
                checkedName(zone),
                checkedName(rack),
                checkedName(brick))));
    }

    /**
     * Moves a node, with all its chunks, to another position in the topology.
     *
     * @param node the node id.
     * @param zone the zone name.
     * @param rack the name of the rack within the zone.
     * @param brick the name of the chassis within the rack; empty for none.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long moveNode(final int node, final String zone, final String rack, final String brick) {
        return send(begin(new MoveNodeEncoder())
                .node(node)
                .zone(checkedName(zone))
                .rack(checkedName(rack))
                .brick(checkedName(brick)));
    }

    /**
     * Changes a node's host name.
     *
     * @param node the node id.
     * @param name the new host name.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long renameNode(final int node, final String name) {
        return send(begin(new RenameNodeEncoder()).node(node).name(checkedName(name)));
    }

    /**
     * Removes a node that has no chunks.
     *
     * @param node the node id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long removeNode(final int node) {
        return send(begin(new RemoveNodeEncoder()).node(node));
    }

    /**
     * Starts or ends the maintenance of a node. It starts only if all data stays readable and writable without the node.
     * Repeat the command while the result is {@code NOT_READY}, because the extent managers are still counting.
     *
     * @param node the node id.
     * @param untilMs the end time, in milliseconds of the log's clock; 0 for one hour from now.
     * @param on true to start maintenance, false to end it.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long maintenance(final int node, final long untilMs, final boolean on) {
        return send(begin(new MaintenanceEncoder()).node(node).until(untilMs).on(bool(on)));
    }

    /**
     * Starts the maintenance of a node even if data depends on it. This is audited.
     *
     * @param node the node id.
     * @param untilMs the end time, in milliseconds of the log's clock; 0 for one hour from now.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long forceMaintenance(final int node, final long untilMs) {
        return send(begin(new MaintenanceEncoder())
                .node(node)
                .until(untilMs)
                .on(bool(true))
                .force(bool(true)));
    }

    /**
     * Requests that a cluster's leader step down. The other members elect a new leader, with which the session
     * continues.
     *
     * @param member the id of the current leader.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long handOver(final int member) {
        return send(begin(new MemberControlEncoder()).member(member).action(MemberAction.HAND_OVER));
    }

    /**
     * Registers a chunk, and its node if that is unknown. Idempotent for the same IP address and port.
     *
     * @param ip the node's IP address on the data network.
     * @param capabilities the bit mask of features that the chunk's software supports.
     * @param rawCapacityBytes the raw capacity, which counts against the licence; 0 if not known yet.
     * @param port the chunk's port.
     * @param pool the name of the storage pool; empty for the default pool.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long registerChunk(
            final String ip, final long capabilities, final long rawCapacityBytes, final int port, final String pool) {
        return registerChunk(0, ip, capabilities, rawCapacityBytes, port, pool);
    }

    /**
     * Registers a chunk under its previous id, after the server's state was lost and the server restarted empty.
     * Normally the server assigns the ids.
     *
     * @param previousId the id by which extent managers know the chunk; 0 for a new chunk.
     * @param ip the node's IP address on the data network.
     * @param capabilities the bit mask of features that the chunk's software supports.
     * @param rawCapacityBytes the raw capacity, which counts against the licence; 0 if not known yet.
     * @param port the chunk's port.
     * @param pool the name of the storage pool; empty for the default pool.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long registerChunk(
            final int previousId,
            final String ip,
            final long capabilities,
            final long rawCapacityBytes,
            final int port,
            final String pool) {
        final RegisterChunkEncoder chunk = writeHeader(registrations
                .chunk(buffer, IpAddresses.parse(ip), port, checkedName(pool))
                .capabilities(capabilities)
                .rawCapacityBytes(rawCapacityBytes));
        header.incarnation(0).sender(previousId);
        return send(chunk);
    }

    /**
     * Starts draining a chunk for removal.
     *
     * @param chunk the chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long removeChunk(final int chunk) {
        return send(begin(new RemoveChunkEncoder()).chunk(chunk));
    }

    /**
     * Starts draining several chunks together, so that no segment moves from one of them to another. Needs feature
     * level 3.
     *
     * @param chunks the chunk ids; at most 1,000.
     * @return the correlation id, or a negative {@link OfferCode}.
     * @throws IllegalArgumentException if there are more than 1,000.
     */
    public long removeChunks(final Collection<Integer> chunks) {
        if (chunks.size() > MAX_CHUNKS_OF_A_SET) {
            throw new IllegalArgumentException(
                    chunks.size() + " chunks exceed the limit of " + MAX_CHUNKS_OF_A_SET + "; split the set");
        }
        final RemoveChunksEncoder message = begin(new RemoveChunksEncoder());
        final RemoveChunksEncoder.ChunksEncoder set = message.chunksCount(chunks.size());
        chunks.forEach(chunk -> set.next().chunk(chunk));
        return send(message);
    }

    /**
     * Cancels the drain of a chunk and returns it to service.
     *
     * @param chunk the chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long cancelRemoval(final int chunk) {
        return send(begin(new CancelRemovalEncoder()).chunk(chunk));
    }

    /**
     * Removes a chunk that has been drained.
     *
     * @param chunk the chunk id.
     * @param removeNode whether to remove the node too if this was its last chunk.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long completeRemoval(final int chunk, final boolean removeNode) {
        return completeRemoval(chunk, removeNode, false);
    }

    /**
     * Removes a chunk that has been drained, optionally giving up segments that no extent table accounts for.
     *
     * @param chunk the chunk id.
     * @param removeNode whether to remove the node too if this was its last chunk.
     * @param ignoreUnexplained whether to remove it even if it holds such segments, or has not been listed yet.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long completeRemoval(final int chunk, final boolean removeNode, final boolean ignoreUnexplained) {
        return send(begin(new CompleteRemovalEncoder())
                .chunk(chunk)
                .removeNode(bool(removeNode))
                .ignoreUnexplained(bool(ignoreUnexplained)));
    }

    /**
     * Sets or clears a chunk's {@code SUBHEALTH} isolation, which excludes it from placement.
     *
     * @param chunk the chunk id.
     * @param on true to isolate the chunk, false to end its isolation.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long isolate(final int chunk, final boolean on) {
        return send(begin(new IsolateEncoder()).chunk(chunk).on(bool(on)));
    }

    /**
     * Creates a storage pool. Idempotent for the same name.
     *
     * @param name the pool name.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long createPool(final String name) {
        return send(begin(new CreatePoolEncoder()).name(checkedName(name)));
    }

    /**
     * Removes an empty storage pool.
     *
     * @param pool the pool id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long removePool(final int pool) {
        return send(begin(new RemovePoolEncoder()).pool(pool));
    }

    /**
     * Moves a chunk that holds no segments to another pool.
     *
     * @param chunk the chunk id.
     * @param pool the id of the new pool.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long moveChunk(final int chunk, final int pool) {
        return send(begin(new MoveChunkEncoder()).chunk(chunk).pool(pool));
    }

    /**
     * Removes an extent manager, and drops its reported and reserved space from the accounting.
     *
     * @param em the extent manager's id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long removeEm(final int em) {
        return send(begin(new RemoveEmEncoder()).em(em));
    }

    /**
     * Lets an extent manager start once with a table that the server would refuse. Extents that were created or moved
     * since that table was current may be lost.
     *
     * @param em the extent manager's id; it need not be registered.
     * @param version the table's version, as in the {@code TABLE_REFUSED} fault; 0 withdraws an acceptance.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long acceptTable(final int em, final long version) {
        return send(begin(new AcceptTableEncoder()).em(em).tableVersion(version));
    }

    /**
     * Gives up the segments that an extent manager's table has lacked since a restart. Their disks can then be removed or
     * stopped, although they may hold the only copies.
     *
     * @param em the extent manager's id.
     * @param segments the number of missing segments, as in the {@code TABLE_INCOMPLETE} fault; any other is refused.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long acceptLoss(final int em, final long segments) {
        return send(begin(new AcceptLossEncoder()).em(em).segments(segments));
    }

    /**
     * Pauses or resumes the moves that balance the pools.
     *
     * @param on true to pause, false to resume.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long pauseRebalance(final boolean on) {
        return send(begin(new PauseRebalanceEncoder()).on(bool(on)));
    }

    /**
     * Sets the daily time window in which balancing may run.
     *
     * @param startMinute the start, in minutes after midnight UTC.
     * @param endMinute the exclusive end, in minutes after midnight UTC; if equal to the start, balancing may always
     *     run.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long rebalanceWindow(final int startMinute, final int endMinute) {
        return send(begin(new RebalanceWindowEncoder()).startMinute(startMinute).endMinute(endMinute));
    }

    /**
     * Sets the time window in which balancing may run, with days of the week and a time zone.
     *
     * @param startMinute the start, in minutes after local midnight.
     * @param endMinute the exclusive end, in minutes after local midnight; if equal to the start, the window lasts 24
     *     hours.
     * @param days the bit mask of the days on which the window opens, with Monday as bit 0; 0 for every day.
     * @param offsetMinutes the number of minutes by which local time is ahead of UTC.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long rebalanceWindow(final int startMinute, final int endMinute, final int days, final int offsetMinutes) {
        return send(begin(new RebalanceWindowEncoder())
                .startMinute(startMinute)
                .endMinute(endMinute)
                .days((short) days)
                .offsetMinutes((short) offsetMinutes));
    }

    /**
     * Excludes a chunk from balancing, both as a source and as a destination.
     *
     * @param chunk the chunk id.
     * @param on true to exclude the chunk, false to include it again.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long leaveOutOfBalance(final int chunk, final boolean on) {
        return send(begin(new LeaveOutOfBalanceEncoder()).chunk(chunk).on(bool(on)));
    }

    /**
     * Declares an unresponsive chunk lost, so that its segments count as missing without further delay.
     *
     * @param chunk the chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long declareLost(final int chunk) {
        return send(begin(new DeclareLostEncoder()).chunk(chunk));
    }

    /**
     * Places or releases a hold on chunk capabilities. A held capability is not activated even if every chunk supports
     * it.
     *
     * @param capabilities the bit mask of capabilities.
     * @param on true to place the hold, false to release it.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long holdCapability(final long capabilities, final boolean on) {
        return holdCapability(capabilities, on, false);
    }

    /**
     * Places or releases a hold on capabilities of chunks or of extent managers. A held capability is not activated
     * even if all of them support it.
     *
     * @param capabilities the bit mask of capabilities.
     * @param on true to place the hold, false to release it.
     * @param ofExtentManagers true for the capabilities of extent managers, false for those of chunks.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long holdCapability(final long capabilities, final boolean on, final boolean ofExtentManagers) {
        return send(begin(new HoldCapabilityEncoder())
                .capabilities(capabilities)
                .on(bool(on))
                .ofExtentManagers(bool(ofExtentManagers)));
    }

    /**
     * Queries the peers that a chunk's node should probe to monitor the network.
     *
     * @param chunk the chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long findPeers(final int chunk) {
        return send(begin(new FindPeersEncoder()).chunk(chunk));
    }

    /**
     * Sets the licence limits.
     *
     * @param maxNodes the maximum number of nodes; 0 for no limit.
     * @param maxChunks the maximum number of chunks; 0 for no limit.
     * @param maxRawBytes the maximum raw capacity; 0 for no limit.
     * @param expiryMs the expiry time, in milliseconds of the log's clock; 0 for never.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long licence(final long maxNodes, final long maxChunks, final long maxRawBytes, final long expiryMs) {
        return send(begin(new SetLicenceEncoder())
                .maxNodes(maxNodes)
                .maxChunks(maxChunks)
                .maxRawBytes(maxRawBytes)
                .expiry(expiryMs));
    }

    /**
     * Sets the host on which each cluster member should run. A member whose host changes shuts itself down, and must
     * then be started on the new host.
     *
     * @param generation the version of the list, which must be higher than the current one unless the same list is sent
     *     again.
     * @param hosts for every member id, the host to which the member's configured name should resolve, without a port
     *     and at most 128 bytes long; empty to resolve the name normally.
     * @return the correlation id, or a negative {@link OfferCode}.
     * @throws IllegalArgumentException if a host is longer than 128 bytes.
     */
    public long memberList(final long generation, final Map<Integer, String> hosts) {
        final SetMemberListEncoder list = begin(new SetMemberListEncoder()).generation(generation);
        final SetMemberListEncoder.MembersEncoder members = list.membersCount(hosts.size());
        hosts.forEach((member, host) -> members.next().member(member).host(host));
        return send(list);
    }

    /**
     * Changes a cluster-wide setting. Pools that override it keep their own value.
     *
     * @param key the setting.
     * @param value the new value, in the setting's unit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long configure(final ConfigKey key, final long value) {
        return send(begin(new SetConfigEncoder()).value(value).key(key));
    }

    /**
     * Sets {@code MIN_SPREAD = CHUNK} until every pool has three working nodes, or as many as its widest extents have
     * segments.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long shareNodesUntilEnoughJoin() {
        return send(
                begin(new SetConfigEncoder()).value(0).key(ConfigKey.MIN_SPREAD).untilEnoughNodes(BooleanType.TRUE));
    }

    /**
     * Returns a cluster-wide setting to its default. It then counts as not set, so an upgrade can change it.
     *
     * @param key the setting.
     * @param defaultValue the default, which the log records. Any other value counts as set.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long resetConfig(final ConfigKey key, final long defaultValue) {
        return send(begin(new SetConfigEncoder()).value(defaultValue).key(key).reset(BooleanType.TRUE));
    }

    /**
     * Gives a pool its own value of a setting. A setting that only the whole cluster has is
     * refused with {@code CLUSTER_WIDE_SETTING}.
     *
     * @param pool the pool id.
     * @param key the setting.
     * @param value the pool's value, in the setting's unit. It stays an override even if it equals the cluster's.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long configurePool(final int pool, final ConfigKey key, final long value) {
        return send(begin(new SetPoolConfigEncoder()).value(value).pool(pool).key(key));
    }

    /**
     * Removes a pool's own value of a setting, if it has one, so that the cluster's applies.
     *
     * @param pool the pool id.
     * @param key the setting.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long resetPoolConfig(final int pool, final ConfigKey key) {
        return send(begin(new ResetPoolConfigEncoder()).pool(pool).key(key));
    }

    /**
     * Revokes client credentials on all members, and closes their sessions.
     * Only over TLS does the server refuse to revoke the caller's own credentials. On a server without TLS, revoking
     * {@code SHARED} disconnects every client.
     *
     * @param kind what to revoke.
     * @param subject the name or key; empty for {@code SHARED}.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long revoke(final RevocationKind kind, final String subject) {
        return send(begin(new RevokeEncoder()).kind(kind).subject(checkedName(subject)));
    }

    /**
     * Undoes {@link #revoke}.
     *
     * @param kind what was revoked.
     * @param subject the name or key; empty for {@code SHARED}.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long reinstate(final RevocationKind kind, final String subject) {
        return send(begin(new RevokeEncoder())
                .kind(kind)
                .subject(checkedName(subject))
                .reinstate(BooleanType.TRUE));
    }

    /**
     * Queries one page of the chunks.
     *
     * @param after the {@code next()} value of the previous page, or 0 for the first page.
     * @param pageSize the maximum number of entries, or 0 for as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryChunks(final int after, final int pageSize) {
        return send(begin(new ChunksQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Queries one page of the nodes.
     *
     * @param after the {@code next()} value of the previous page, or 0 for the first page.
     * @param pageSize the maximum number of entries, or 0 for as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryNodes(final int after, final int pageSize) {
        return send(begin(new NodesQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Queries one page of the storage pools.
     *
     * @param after the {@code next()} value of the previous page, or 0 for the first page.
     * @param pageSize the maximum number of entries, or 0 for as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryPools(final int after, final int pageSize) {
        return send(begin(new PoolsQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Queries the cluster's health and totals.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryStatus() {
        return send(begin(new StatusQueryEncoder()));
    }

    /**
     * Queries the cluster-wide settings.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryConfig() {
        return send(begin(new ConfigQueryEncoder()));
    }

    /**
     * Queries one page of the settings that pools override.
     *
     * @param after the {@code next()} value of the previous page, or 0 for the first page.
     * @param pageSize the maximum number of entries, or 0 for as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryPoolConfig(final int after, final int pageSize) {
        return send(begin(new PoolConfigQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Queries the licence limits and the current usage.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryLicence() {
        return send(begin(new LicenceQueryEncoder()));
    }

    /**
     * Queries the host on which each cluster member should run.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryMemberList() {
        return send(begin(new MemberListQueryEncoder()));
    }

    /**
     * Queries the outstanding reservations of an extent manager.
     *
     * @param em the extent manager's id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryReservations(final int em) {
        return send(begin(new ReservationsQueryEncoder()).em(em));
    }

    /** Starts encoding a message: zeroes its fields, and writes this operator's header with a new correlation id. */
    private <E extends MessageEncoderFlyweight> E begin(final E message) {
        return writeHeader(Blank.message(message, buffer, messageHeader));
    }

    private <E extends MessageEncoderFlyweight> E writeHeader(final E message) {
        identity.writeTo(header.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH), identity.nextCorrelationId());
        return message;
    }

    private long send(final MessageEncoderFlyweight message) {
        final long correlationId =
                headerDecoder.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH).correlationId();
        return send(correlationId, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }

    private static BooleanType bool(final boolean value) {
        return value ? BooleanType.TRUE : BooleanType.FALSE;
    }

    /**
     * Returns the name unchanged, or throws {@link IllegalArgumentException} if its UTF-8 encoding exceeds the
     * protocol's limit. SBE would only throw an unhelpful index error.
     */
    private static String checkedName(final String value) {
        if (value.getBytes(StandardCharsets.UTF_8).length > Protocol.MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "the name '" + value + "' is longer than " + Protocol.MAX_NAME_LENGTH + " bytes; shorten it");
        }
        return value;
    }
}
