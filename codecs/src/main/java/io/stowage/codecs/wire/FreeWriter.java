package io.stowage.codecs.wire;

import static java.util.Objects.requireNonNull;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.FreeForAllocationEncoder;
import io.stowage.codecs.FreeForAllocationEncoder.ChunksEncoder;
import io.stowage.codecs.FreeForRepositionEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code FreeForAllocation} and {@code FreeForReposition}, which differ in nothing but their template id. Reusable; allocates nothing. Not
 * thread-safe.
 */
public final class FreeWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final FreeForAllocationEncoder encoder = new FreeForAllocationEncoder();
    private final FreeForAllocationEncoder block = new FreeForAllocationEncoder();
    private @Nullable ChunksEncoder chunks;

    /**
     * Starts a message without chunks, at offset 0 of a buffer. {@code version} is the space version of the
     * reservation, which determines the space report that covers it.
     *
     * @param isRx true to release copy destinations, false to release new segments.
     * @param spaceClass the {@link SpaceClasses} number.
     * @return the command header, for the caller to fill in.
     */
    public CommandHeaderEncoder wrap(
            final MutableDirectBuffer buffer,
            final boolean isRx,
            final long version,
            final int spaceClass,
            final long segmentBytes) {
        chunks = Blank.message(encoder, buffer, messageHeader).chunksCount(ChunksEncoder.countMaxValue());
        if (isRx) {
            messageHeader.templateId(FreeForRepositionEncoder.TEMPLATE_ID);
        }
        return block.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .version(version)
                .segmentBytes(segmentBytes)
                .tier(SpaceClasses.tier(spaceClass))
                .provision(SpaceClasses.provision(spaceClass))
                .priority(SpaceClasses.priority(spaceClass))
                .header();
    }

    /** Adds one segment to release on the given chunk. */
    public void chunk(final int id) {
        requireNonNull(chunks).next().chunk(id);
    }

    /** Completes the message, and returns its length in bytes without the SBE message header. */
    public int encodedLength() {
        requireNonNull(chunks).resetCountToIndex();
        return encoder.encodedLength();
    }
}
