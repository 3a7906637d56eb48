package io.stowage.bench.fleet;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RegisterNodeEncoder;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.RegistrationWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes the commands of the benchmarks at offset 0 of a buffer; each method returns the length of the frame, bytes. Numbers
 * the commands. What is measured allocates nothing; registration, which is not, may.
 */
public final class Frames {
    private static final int THICK_CAPACITY = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);

    private final CommandIdentity identity;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RegistrationWriter registrations = new RegistrationWriter();
    private final KeepAliveWriter alive = new KeepAliveWriter();
    private final ReserveForAllocationWriter reserve = new ReserveForAllocationWriter();
    private final FreeWriter free = new FreeWriter();
    private final SpaceQueryEncoder space = new SpaceQueryEncoder();
    private long correlationId;

    /** Frames of one sender. */
    public Frames(final CommandIdentity identity) {
        this.identity = identity;
    }

    /** The number of the frame that was encoded last. */
    public long correlationId() {
        return correlationId;
    }

    /**
     * Registers the node of a chunk.
     *
     * @param index of the chunk, from 0.
     */
    public int registerNode(final MutableDirectBuffer buffer, final FleetShape shape, final int index) {
        return registerNode(buffer, "n" + index, shape.ip(index), shape.zone(index), shape.rack(index));
    }

    /** Registers a node. */
    public int registerNode(
            final MutableDirectBuffer buffer,
            final String name,
            final String address,
            final String zone,
            final String rack) {
        final RegisterNodeEncoder encoder =
                registrations.node(buffer, IpAddresses.parse(address), name, zone, rack, "");
        identity.writeTo(encoder.header(), next());
        return length(encoder.encodedLength());
    }

    /**
     * Registers a chunk in the default pool.
     *
     * @param index of the chunk, from 0.
     */
    public int registerChunk(final MutableDirectBuffer buffer, final FleetShape shape, final int index) {
        return registerChunk(buffer, shape.ip(index), shape.capacityBytes(index));
    }

    /** Registers a chunk in the default pool. */
    public int registerChunk(final MutableDirectBuffer buffer, final String address, final long capacityBytes) {
        final RegisterChunkEncoder encoder = registrations
                .chunk(buffer, IpAddresses.parse(address), 10_000, "")
                .rawCapacityBytes(capacityBytes);
        identity.writeTo(encoder.header(), next());
        return length(encoder.encodedLength());
    }

    /**
     * A chunk is alive and offers its capacity. Allocates nothing.
     *
     * @param fence last fence, or -1.
     */
    public int keepAlive(
            final MutableDirectBuffer buffer, final int chunk, final long fence, final long capacityBytes) {
        identity.writeTo(alive.wrap(buffer, chunk, fence).header(), next(), chunk, 1);
        alive.tier(Tier.CAPACITY, capacityBytes);
        return length(alive.encodedLength());
    }

    /** Makes an extent manager known, incarnation 1. */
    public int connectEm(final MutableDirectBuffer buffer, final int em) {
        final ConnectEmEncoder encoder = Blank.message(new ConnectEmEncoder(), buffer, header);
        identity.writeTo(encoder.header(), next(), em, 1);
        return length(encoder.encodedLength());
    }

    /** Changes what the cluster agrees on. */
    public int configure(final MutableDirectBuffer buffer, final ConfigKey key, final long value) {
        final SetConfigEncoder encoder = Blank.message(new SetConfigEncoder(), buffer, header);
        identity.writeTo(encoder.header(), next());
        return length(encoder.value(value).key(key).encodedLength());
    }

    /**
     * Asks for thick extents of three replicas under space version 1, as one item. Allocates nothing.
     *
     * @param segmentBytes nominal size of a segment; 0: the extent size.
     */
    public int reserve(final MutableDirectBuffer buffer, final int em, final int extents, final long segmentBytes) {
        identity.writeTo(reserve.wrap(buffer, 1), next(), em, 1);
        reserve.item(THICK_CAPACITY).extents(extents).segmentBytes(segmentBytes).replicas((short) Grants.REPLICAS);
        return length(reserve.encodedLength());
    }

    /** Gives the oldest extents back. Allocates nothing. */
    public int free(
            final MutableDirectBuffer buffer,
            final int em,
            final long segmentBytes,
            final Grants grants,
            final int extents) {
        identity.writeTo(free.wrap(buffer, false, 1, THICK_CAPACITY, segmentBytes), next(), em, 1);
        for (int i = 0; i < extents * Grants.REPLICAS; i++) {
            free.chunk(grants.takeSegment());
        }
        return length(free.encodedLength());
    }

    /** Asks for the space of one chunk. Allocates nothing. */
    public int querySpace(final MutableDirectBuffer buffer, final int chunk) {
        Blank.message(space, buffer, header);
        identity.writeTo(space.header(), next());
        return length(space.chunk(chunk).after(0).pageSize(0).encodedLength());
    }

    private long next() {
        correlationId = identity.nextCorrelationId();
        return correlationId;
    }

    private static int length(final int messageLength) {
        return MessageHeaderEncoder.ENCODED_LENGTH + messageLength;
    }
}
