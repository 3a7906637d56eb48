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
 * Encodes the commands that are timed over a session, where many are on their way at once. Each method writes at offset 0 of a buffer, numbers the
 * command, and returns the length of the frame, bytes.
 */
public final class Frames {

    private final CommandIdentity identity;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ReserveForAllocationWriter reserve = new ReserveForAllocationWriter();
    private final FreeWriter free = new FreeWriter();
    private long correlationId;

    /** Frames of one sender. */
    public Frames(final CommandIdentity identity) {
        this.identity = identity;
    }

    /** Frames of a sender in its first incarnation, numbered from 1, whatever its session numbers itself. */
    public Frames(final UUID clusterId, final Role role, final int sender) {
        this(new CommandIdentity(role, sender, 1)
                .cluster(clusterId.getMostSignificantBits(), clusterId.getLeastSignificantBits()));
    }

    /** The number of the frame that was encoded last. */
    public long correlationId() {
        return correlationId;
    }

    /** Changes what the cluster agrees on. */
    public int configure(final MutableDirectBuffer buffer, final ConfigKey key, final long value) {
        final SetConfigEncoder encoder = Blank.message(new SetConfigEncoder(), buffer, header);
        identity.writeTo(encoder.header(), next());
        return length(encoder.value(value).key(key).encodedLength());
    }

    /** Asks the leader to hand over. */
    public int handOver(final MutableDirectBuffer buffer, final int leader) {
        final MemberControlEncoder encoder = Blank.message(new MemberControlEncoder(), buffer, header);
        identity.writeTo(encoder.header(), next());
        return length(encoder.member(leader).action(MemberAction.HAND_OVER).encodedLength());
    }

    /** Reports that the disk of a node's first chunk is gone, which makes the chunk LOST. */
    public int diskGone(final MutableDirectBuffer buffer, final String address) {
        final DiskGoneEncoder encoder = Blank.message(new DiskGoneEncoder(), buffer, header);
        identity.writeTo(encoder.header(), next());
        final IpAddresses.Words ip = IpAddresses.parse(address);
        encoder.ip().high(ip.high()).low(ip.low());
        return length(encoder.port(BenchFleet.PORT).encodedLength());
    }

    /**
     * Asks for thick extents of three replicas under space version 1, as one item. Allocates nothing.
     *
     * @param segmentBytes nominal size of a segment; 0: the extent size.
     */
    public int reserve(final MutableDirectBuffer buffer, final int em, final int extents, final long segmentBytes) {
        identity.writeTo(reserve.wrap(buffer, 1), next(), em, 1);
        return length(Grants.ask(reserve, extents, segmentBytes));
    }

    /** Gives the oldest extents back. Allocates nothing. */
    public int free(
            final MutableDirectBuffer buffer,
            final int em,
            final long segmentBytes,
            final Grants grants,
            final int extents) {
        identity.writeTo(free.wrap(buffer, false, 1, BenchFleet.THICK, segmentBytes), next(), em, 1);
        return length(grants.giveBack(free, extents));
    }

    private long next() {
        correlationId = identity.nextCorrelationId();
        return correlationId;
    }

    private static int length(final int messageLength) {
        return MessageHeaderEncoder.ENCODED_LENGTH + messageLength;
    }
}
