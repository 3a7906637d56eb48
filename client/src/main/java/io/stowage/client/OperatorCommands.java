package io.stowage.client;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.space.FreeRequest;
import io.stowage.client.space.ReserveRequest;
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
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.HeadroomQueryEncoder;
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
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.RebalanceWindowEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RemovalQueryEncoder;
import io.stowage.codecs.RemoveChunkEncoder;
import io.stowage.codecs.RemoveChunksEncoder;
import io.stowage.codecs.RemoveEmEncoder;
import io.stowage.codecs.RemoveNodeEncoder;
import io.stowage.codecs.RemovePoolEncoder;
import io.stowage.codecs.RenameNodeEncoder;
import io.stowage.codecs.ReservationsQueryEncoder;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.SetLicenceEncoder;
import io.stowage.codecs.SetMemberListEncoder;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.StateHashQueryEncoder;
import io.stowage.codecs.StatusQueryEncoder;
import io.stowage.codecs.TopologyQueryEncoder;
import io.stowage.codecs.TroublesQueryEncoder;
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

/** What an operator can send, message by message; {@link OperatorClient} carries it. */
abstract sealed class OperatorCommands permits OperatorClient {
    /** Chunks that {@link #removeChunks} takes: so many fit through the smallest channel. */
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

    /** Offers a frame, and follows it to its end if it was taken. */
    abstract long send(long correlationId, DirectBuffer frame, int offset, int length);

    /**
     * Sends any command or query that was encoded elsewhere: fills in cluster, correlation id and role of its header, and
     * leaves sender and incarnation as they are. Other replies than those of {@link OperatorListener} come to
     * {@link OperatorListener#onReplyFrame}.
     *
     * @param frame  with the frame.
     * @param offset of its message header, bytes.
     * @param length of the frame, bytes.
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
     * Asks for locations on behalf of an extent manager, where the server allows it.
     *
     * @param request     of at least one item.
     * @param em          extent manager id.
     * @param incarnation of the extent manager.
     * @param version     space version.
     * @return the correlation id, or a negative {@link OfferCode}.
     * @apiNote For operator tools. A service that stores data uses {@link io.stowage.client.keeper.ExtentKeeper#allocate}.
     */
    public long reserveForAllocation(
            final ReserveRequest request, final int em, final long incarnation, final long version) {
        if (request.itemCount() == 0) {
            return OfferCode.EMPTY_REQUEST;
        }
        final long correlationId = identity.nextCorrelationId();
        final int length = request.finish(identity, correlationId, version, em, incarnation);
        return send(correlationId, request.buffer(), 0, length);
    }

    /**
     * Gives back locations on behalf of an extent manager, where the server allows it.
     *
     * @param em           extent manager id.
     * @param incarnation  of the extent manager.
     * @param version      space version that reserved them.
     * @param spaceClass   number of {@link io.stowage.client.space.SpaceClass}.
     * @param segmentBytes nominal bytes of each.
     * @param chunks       ids, one a segment.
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
     * Makes an extent manager known, on its behalf, where the server allows it.
     *
     * @param em          extent manager id.
     * @param incarnation of the extent manager.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long connectEm(final int em, final long incarnation) {
        final ConnectEmEncoder connect = begin(new ConnectEmEncoder());
        header.incarnation(incarnation).sender(em);
        return send(connect);
    }

    /**
     * Makes a node known; idempotent by its address.
     *
     * @param ip data IP.
     * @param name host name.
     * @param zone zone.
     * @param rack rack in the zone.
     * @param brick chassis in the rack; empty: none.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long registerNode(
            final String ip, final String name, final String zone, final String rack, final String brick) {
        return send(address(
                registrations.node(buffer, IpAddresses.parse(ip), name(name), name(zone), name(rack), name(brick))));
    }

    /**
     * Moves a node with all its chunks to another place.
     *
     * @param node id.
     * @param zone zone.
     * @param rack rack in the zone.
     * @param brick chassis in the rack; empty: none.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long moveNode(final int node, final String zone, final String rack, final String brick) {
        return send(begin(new MoveNodeEncoder())
                .node(node)
                .zone(name(zone))
                .rack(name(rack))
                .brick(name(brick)));
    }

    /**
     * Gives a node another host name. Servers know it from level 2 of the rules on.
     *
     * @param node id.
     * @param name new host name.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long renameNode(final int node, final String name) {
        return send(begin(new RenameNodeEncoder()).node(node).name(name(name)));
    }

    /**
     * Forgets a node that has no chunks.
     *
     * @param node id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long removeNode(final int node) {
        return send(begin(new RemoveNodeEncoder()).node(node));
    }

    /**
     * Puts a node into maintenance or takes it out.
     *
     * @param node id.
     * @param untilMs end, milliseconds of the log's clock; 0: until told.
     * @param on into or out of.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long maintenance(final int node, final long untilMs, final boolean on) {
        return send(begin(new MaintenanceEncoder()).node(node).until(untilMs).on(bool(on)));
    }

    /**
     * Has the leader of a cluster let another member lead; which one, the others elect. The session goes on there.
     *
     * @param member id of the one that leads.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long handOver(final int member) {
        return send(begin(new MemberControlEncoder()).member(member).action(MemberAction.HAND_OVER));
    }

    /**
     * Makes a chunk known; idempotent by address and port; an unknown node is created.
     *
     * @param ip data IP of its node.
     * @param capabilities bits of what its software can do.
     * @param rawCapacityBytes for the licence; 0: not known yet.
     * @param port of the chunk.
     * @param pool name of the storage pool; empty: the default one.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long registerChunk(
            final String ip, final long capabilities, final long rawCapacityBytes, final int port, final String pool) {
        return registerChunk(0, ip, capabilities, rawCapacityBytes, port, pool);
    }

    /**
     * Makes a chunk known under the id that it had, where the state was started afresh; elsewhere ids are given, not chosen.
     *
     * @param had id that extent managers know it by; 0: it is new.
     * @param ip data IP of its node.
     * @param capabilities bits of what its software can do.
     * @param rawCapacityBytes for the licence; 0: not known yet.
     * @param port of the chunk.
     * @param pool name of the storage pool; empty: the default one.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long registerChunk(
            final int had,
            final String ip,
            final long capabilities,
            final long rawCapacityBytes,
            final int port,
            final String pool) {
        final RegisterChunkEncoder chunk = address(registrations
                .chunk(buffer, IpAddresses.parse(ip), port, name(pool))
                .capabilities(capabilities)
                .rawCapacityBytes(rawCapacityBytes));
        header.incarnation(0).sender(had);
        return send(chunk);
    }

    /**
     * Starts the evacuation of a chunk.
     *
     * @param chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long removeChunk(final int chunk) {
        return send(begin(new RemoveChunkEncoder()).chunk(chunk));
    }

    /**
     * Starts the evacuation of a set of chunks at once, so that none takes what leaves another. Needs level 3 of the rules.
     *
     * @param chunks ids, 1,000 at most.
     * @return the correlation id, or a negative {@link OfferCode}.
     * @throws IllegalArgumentException if they are more.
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
     * Takes a chunk back into use.
     *
     * @param chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long cancelRemoval(final int chunk) {
        return send(begin(new CancelRemovalEncoder()).chunk(chunk));
    }

    /**
     * Removes an evacuated chunk.
     *
     * @param chunk id.
     * @param removeNode whether to remove the node too when this was its last chunk.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long completeRemoval(final int chunk, final boolean removeNode) {
        return send(begin(new CompleteRemovalEncoder()).chunk(chunk).removeNode(bool(removeNode)));
    }

    /**
     * Sets or clears the sub-health isolation of a chunk.
     *
     * @param chunk id.
     * @param on isolate or not.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long isolate(final int chunk, final boolean on) {
        return send(begin(new IsolateEncoder()).chunk(chunk).on(bool(on)));
    }

    /**
     * Creates a storage pool; idempotent by name.
     *
     * @param name of the pool.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long createPool(final String name) {
        return send(begin(new CreatePoolEncoder()).name(name(name)));
    }

    /**
     * Removes an empty storage pool.
     *
     * @param pool id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long removePool(final int pool) {
        return send(begin(new RemovePoolEncoder()).pool(pool));
    }

    /**
     * Moves a chunk without segments to another pool.
     *
     * @param chunk id.
     * @param pool id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long moveChunk(final int chunk, final int pool) {
        return send(begin(new MoveChunkEncoder()).chunk(chunk).pool(pool));
    }

    /**
     * Forgets an extent manager with all it holds and reserved.
     *
     * @param em id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long removeEm(final int em) {
        return send(begin(new RemoveEmEncoder()).em(em));
    }

    /**
     * Stops or resumes migration for balance.
     *
     * @param on pause or resume.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long pauseRebalance(final boolean on) {
        return send(begin(new PauseRebalanceEncoder()).on(bool(on)));
    }

    /**
     * Tells the hours of the day in which balance may run.
     *
     * @param startMinute first minute of the day, UTC.
     * @param endMinute minute after the last; equal to the start: always.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long rebalanceWindow(final int startMinute, final int endMinute) {
        return send(begin(new RebalanceWindowEncoder()).startMinute(startMinute).endMinute(endMinute));
    }

    /**
     * The same for some days of the week, and in another time zone.
     *
     * @param startMinute first minute of the day.
     * @param endMinute minute after the last; equal to the start: 24 hours.
     * @param days on which the window opens, a bit each from Monday as the lowest; 0: all.
     * @param offsetMinutes by which the time of day is ahead of UTC.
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
     * Has balance take nothing from a chunk and give nothing to it.
     *
     * @param chunk id.
     * @param on false: it takes part again.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long leaveOutOfBalance(final int chunk, final boolean on) {
        return send(begin(new LeaveOutOfBalanceEncoder()).chunk(chunk).on(bool(on)));
    }

    /**
     * Says that a silent chunk is lost.
     *
     * @param chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long declareLost(final int chunk) {
        return send(begin(new DeclareLostEncoder()).chunk(chunk));
    }

    /**
     * Holds capabilities back, or lets them go.
     *
     * @param capabilities bits.
     * @param on hold or let go.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long holdCapability(final long capabilities, final boolean on) {
        return holdCapability(capabilities, on, false);
    }

    /**
     * Holds capabilities of chunks or of extent managers back, or lets them go.
     *
     * @param capabilities     bits.
     * @param on               hold or let go.
     * @param ofExtentManagers those of extent managers; else of chunks.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long holdCapability(final long capabilities, final boolean on, final boolean ofExtentManagers) {
        return send(begin(new HoldCapabilityEncoder())
                .capabilities(capabilities)
                .on(bool(on))
                .ofExtentManagers(bool(ofExtentManagers)));
    }

    /**
     * Asks which nodes the node of a chunk probes.
     *
     * @param chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long findPeers(final int chunk) {
        return send(begin(new FindPeersEncoder()).chunk(chunk));
    }

    /**
     * Tells the licence.
     *
     * @param maxNodes 0: without limit.
     * @param maxChunks 0: without limit.
     * @param maxRawBytes 0: without limit.
     * @param expiryMs milliseconds of the log's clock; 0: never.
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
     * Tells where the members of a cluster shall run. Who moves stops by itself, and is started there.
     *
     * @param generation of the list, above that of the list known; the same list may be told again.
     * @param hosts      by member, all members: where its name leads, without a port; empty: to where the name itself leads. At most 128
     *                   bytes each.
     * @return the correlation id, or a negative {@link OfferCode}.
     * @throws IllegalArgumentException if a host is longer.
     */
    public long memberList(final long generation, final Map<Integer, String> hosts) {
        final SetMemberListEncoder list = begin(new SetMemberListEncoder()).generation(generation);
        final SetMemberListEncoder.MembersEncoder members = list.membersCount(hosts.size());
        hosts.forEach((member, host) -> members.next().member(member).host(host));
        return send(list);
    }

    /**
     * Changes what the cluster must agree on.
     *
     * @param key what.
     * @param value in the unit of the key.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long configure(final ConfigKey key, final long value) {
        return send(begin(new SetConfigEncoder()).value(value).key(key));
    }

    /**
     * Asks for space by term, per chunk and tier.
     *
     * @param chunk id; 0: all.
     * @param after answer the entries behind this id; 0: from the start.
     * @param pageSize at most so many entries; 0: as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long querySpace(final int chunk, final int after, final int pageSize) {
        return send(begin(new SpaceQueryEncoder()).chunk(chunk).after(after).pageSize(pageSize));
    }

    /**
     * Asks for the chunks.
     *
     * @param after answer the entries behind this id; 0: from the start.
     * @param pageSize at most so many entries; 0: as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryChunks(final int after, final int pageSize) {
        return send(begin(new ChunksQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Asks for the nodes.
     *
     * @param after answer the entries behind this id; 0: from the start.
     * @param pageSize at most so many entries; 0: as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryNodes(final int after, final int pageSize) {
        return send(begin(new NodesQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Asks for the extent managers.
     *
     * @param after answer the entries behind this id; 0: from the start.
     * @param pageSize at most so many entries; 0: as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryEms(final int after, final int pageSize) {
        return send(begin(new EmsQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Asks for the storage pools.
     *
     * @param after answer the entries behind this id; 0: from the start.
     * @param pageSize at most so many entries; 0: as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryPools(final int after, final int pageSize) {
        return send(begin(new PoolsQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Asks for zones, racks and bricks.
     *
     * @param after answer the entries behind this id; 0: from the start.
     * @param pageSize at most so many entries; 0: as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryTopology(final int after, final int pageSize) {
        return send(begin(new TopologyQueryEncoder()).after(after).pageSize(pageSize));
    }

    /**
     * Asks for health and sums of the cluster.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryStatus() {
        return send(begin(new StatusQueryEncoder()));
    }

    /**
     * Asks for the hash over the whole state.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryStateHash() {
        return send(begin(new StateHashQueryEncoder()));
    }

    /**
     * Asks for the configuration of the cluster.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryConfig() {
        return send(begin(new ConfigQueryEncoder()));
    }

    /**
     * Asks for the licence and what is used of it.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryLicence() {
        return send(begin(new LicenceQueryEncoder()));
    }

    /**
     * Asks where the members of a cluster shall run.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryMemberList() {
        return send(begin(new MemberListQueryEncoder()));
    }

    /**
     * Asks what chunks and extent managers cannot settle by themselves.
     *
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryTroubles() {
        return send(begin(new TroublesQueryEncoder()));
    }

    /**
     * Asks what the removal of a chunk would take.
     *
     * @param chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryRemoval(final int chunk) {
        return send(begin(new RemovalQueryEncoder()).chunk(chunk));
    }

    /**
     * Asks for the open reservations of an extent manager.
     *
     * @param em id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryReservations(final int em) {
        return send(begin(new ReservationsQueryEncoder()).em(em));
    }

    /**
     * Asks what each pool could lose and still rebuild, and what is kept for it.
     *
     * @param after answer the entries behind this one; 0: from the start.
     * @param pageSize at most so many entries; 0: as many as fit.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long queryHeadroom(final int after, final int pageSize) {
        return send(begin(new HeadroomQueryEncoder()).after(after).pageSize(pageSize));
    }

    /** Begins a message that this operator sends; its fields are still zero. */
    private <E extends MessageEncoderFlyweight> E begin(final E message) {
        return address(Blank.message(message, buffer, messageHeader));
    }

    private <E extends MessageEncoderFlyweight> E address(final E message) {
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

    /** SBE would throw an index error that tells nothing. */
    private static String name(final String value) {
        if (value.getBytes(StandardCharsets.UTF_8).length > Protocol.MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    "the name '" + value + "' is longer than " + Protocol.MAX_NAME_LENGTH + " bytes; shorten it");
        }
        return value;
    }
}
