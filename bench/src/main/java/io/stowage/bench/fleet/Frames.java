package io.stowage.bench.fleet;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.DiskGoneEncoder;
import io.stowage.codecs.MemberAction;
import io.stowage.codecs.MemberControlEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import java.util.UUID;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes commands for pipelined use over a session. Each method writes at offset 0 of the buffer, assigns the next
 * correlation id, and returns the frame length in bytes.
 */
public final class Frames {

    private final CommandIdentity identity;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ReserveForAllocationWriter reserve = new ReserveForAllocationWriter();
    private final FreeWriter free = new FreeWriter();
    private long correlationId;

    /** Creates an encoder for one sender. */
    public Frames(final CommandIdentity identity) {
        this.identity = identity;
    }

    /**
     * Creates an encoder for a sender's first incarnation. Correlation ids start at 1, independently of the session's
     * own.
     */
    public Frames(final UUID clusterId, final Role role, final int sender) {
        this(new CommandIdentity(role, sender, 1)
                .cluster(clusterId.getMostSignificantBits(), clusterId.getLeastSignificantBits()));
    }

    /** Returns the correlation id of the last encoded frame. */
    public long correlationId() {
        return correlationId;
    }

    /** Encodes a change of a cluster setting, and returns the frame length. */
    public int configure(final MutableDirectBuffer buffer, final ConfigKey key, final long value) {
        final SetConfigEncoder encoder = Blank.message(new SetConfigEncoder(), buffer, header);
        identity.writeTo(encoder.header(), next());
        return length(encoder.value(value).key(key).encodedLength());
    }

    /**
     * Encodes a request that member {@code leader} transfer its leadership to another member, and returns the frame
     * length.
     */
    public int handOver(final MutableDirectBuffer buffer, final int leader) {
        final MemberControlEncoder encoder = Blank.message(new MemberControlEncoder(), buffer, header);
        identity.writeTo(encoder.header(), next());
        return length(encoder.member(leader).action(MemberAction.HAND_OVER).encodedLength());
    }

    /**
     * Encodes a report that the first chunk of the node at {@code address} has lost its disk, which makes the chunk
     * LOST. Returns the frame length.
     */
    public int diskGone(final MutableDirectBuffer buffer, final String address) {
        final DiskGoneEncoder encoder = Blank.message(new DiskGoneEncoder(), buffer, header);
        identity.writeTo(encoder.header(), next());
        final IpAddresses.Words ip = IpAddresses.parse(address);
        encoder.ip().high(ip.high()).low(ip.low());
        return length(encoder.port(BenchFleet.PORT).encodedLength());
    }

    /**
     * Encodes a reservation of thick extents with three replicas under space version 1, and returns the frame length.
     * Creates no garbage.
     *
     * @param em the extent manager's id.
     * @param segmentBytes the nominal segment size, or 0 for the extent size.
     */
    public int reserve(final MutableDirectBuffer buffer, final int em, final int extents, final long segmentBytes) {
        identity.writeTo(reserve.wrap(buffer, 1), next(), em, 1);
        return length(Grants.encodeReserve(reserve, extents, segmentBytes));
    }

    /** Encodes the same reservation in any space class. */
    public int reserve(
            final MutableDirectBuffer buffer,
            final int em,
            final int spaceClass,
            final int extents,
            final long segmentBytes) {
        identity.writeTo(reserve.wrap(buffer, 1), next(), em, 1);
        reserve.item(spaceClass).extents(extents).segmentBytes(segmentBytes).replicas((short) Grants.REPLICAS);
        return length(reserve.encodedLength());
    }

    /**
     * Removes the oldest {@code extents} extents from {@code grants}, encodes a request to free them for extent manager
     * {@code em}, and returns the frame length. Creates no garbage.
     */
    public int free(
            final MutableDirectBuffer buffer,
            final int em,
            final long segmentBytes,
            final Grants grants,
            final int extents) {
        identity.writeTo(free.wrap(buffer, false, 1, BenchFleet.THICK, segmentBytes), next(), em, 1);
        return length(grants.encodeFree(free, extents));
    }

    private long next() {
        correlationId = identity.nextCorrelationId();
        return correlationId;
    }

    private static int length(final int messageLength) {
        return MessageHeaderEncoder.ENCODED_LENGTH + messageLength;
    }
}
