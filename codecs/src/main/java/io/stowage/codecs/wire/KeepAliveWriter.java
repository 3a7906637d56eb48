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
 * Encodes a {@code KeepAlive} message. Add all tiers before any peer; fields that are not set are zero. Reusable; does
 * not allocate. Not thread-safe.
 */
public final class KeepAliveWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final KeepAliveEncoder encoder = new KeepAliveEncoder();
    private final KeepAliveEncoder block = new KeepAliveEncoder();
    private @Nullable TiersEncoder tiers;
    private @Nullable PeersEncoder peers;

    /**
     * Starts a keepalive without tiers and peers, at offset 0 of a buffer.
     *
     * @param fence the latest log position that the chunk received before measuring; -1 for none.
     * @return the encoder for the command header and the other fields, which are all zero.
     */
    public KeepAliveEncoder wrap(final MutableDirectBuffer buffer, final int chunk, final long fence) {
        tiers = Blank.message(encoder, buffer, messageHeader).tiersCount(TiersEncoder.countMaxValue());
        peers = null;
        return block.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .chunk(chunk)
                .fence(fence);
    }

    /** Returns the same encoder for the keepalive's fixed fields that {@link #wrap} returned. */
    public KeepAliveEncoder fields() {
        return block;
    }

    /** Adds a tier that the chunk offers, and returns the encoder for its other fields, which are zero. */
    public TiersEncoder tier(final Tier tier, final long totalBytes) {
        final TiersEncoder next = requireNonNull(tiers).next();
        Blank.entry(encoder, TiersEncoder.sbeBlockLength());
        return next.tier(tier).total(totalBytes);
    }

    /** Adds a peer whose reachability was measured, and returns the encoder for its other fields, which are zero. */
    public PeersEncoder peer(final int chunk) {
        final PeersEncoder next = peers().next();
        Blank.entry(encoder, PeersEncoder.sbeBlockLength());
        return next.chunk(chunk);
    }

    /** Completes the message, and returns its length in bytes without the SBE message header. */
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
