package io.stowage.codecs.wire;

import static java.util.Objects.requireNonNull;

import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.KeepAliveEncoder.PeersEncoder;
import io.stowage.codecs.KeepAliveEncoder.TiersEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Tier;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code KeepAlive}: first the tiers, then the peers. What is not told is zero. Reusable; allocates nothing. Not thread-safe.
 */
public final class KeepAliveWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final KeepAliveEncoder encoder = new KeepAliveEncoder();
    private final KeepAliveEncoder block = new KeepAliveEncoder();
    private @Nullable TiersEncoder tiers;
    private @Nullable PeersEncoder peers;

    /**
     * Begins a keepalive without tiers and peers, at offset 0 of a buffer.
     *
     * @param fence newest that the chunk had before it measured; -1: none.
     * @return its header, to be filled by the sender, and its other fields, all zero.
     */
    public KeepAliveEncoder wrap(final MutableDirectBuffer buffer, final int chunk, final long fence) {
        tiers = Blank.message(encoder, buffer, messageHeader).tiersCount(TiersEncoder.countMaxValue());
        peers = null;
        return block.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .chunk(chunk)
                .fence(fence);
    }

    /** The fields that {@link #wrap} returned. */
    public KeepAliveEncoder fields() {
        return block;
    }

    /** Adds a tier that the chunk offers: its other fields, all zero. */
    public TiersEncoder tier(final Tier tier, final long totalBytes) {
        final TiersEncoder next = requireNonNull(tiers).next();
        Blank.entry(encoder, TiersEncoder.sbeBlockLength());
        return next.tier(tier).total(totalBytes);
    }

    /** Adds a chunk whose reachability was measured: its other fields, all zero. */
    public PeersEncoder peer(final int chunk) {
        final PeersEncoder next = peers().next();
        Blank.entry(encoder, PeersEncoder.sbeBlockLength());
        return next.chunk(chunk);
    }

    /** Ends the keepalive: length without the SBE header, bytes. */
    public int encodedLength() {
        peers().resetCountToIndex();
        return encoder.encodedLength();
    }

    private PeersEncoder peers() {
        PeersEncoder group = peers;
        if (group == null) {
            requireNonNull(tiers).resetCountToIndex();
            group = encoder.peersCount(PeersEncoder.countMaxValue());
            peers = group;
        }
        return group;
    }
}
