package io.stowage.codecs.wire;

import static java.util.Objects.requireNonNull;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReserveForAllocationEncoder;
import io.stowage.codecs.ReserveForAllocationEncoder.ItemsEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@code ReserveForAllocation} message. Item fields that are not set are zero.
 *
 * <pre>{@code
 * address(writer.wrap(buffer, version));
 * writer.item(spaceClass).extents(4096).replicas((short) 3);
 * writer.exclude(7);
 * send(buffer, MessageHeaderEncoder.ENCODED_LENGTH + writer.encodedLength());
 * }</pre>
 *
 * <p>Reusable; allocates only when an item lists more chunks than any before. Not thread-safe.
 */
public final class ReserveForAllocationWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ReserveForAllocationEncoder encoder = new ReserveForAllocationEncoder();
    private final ReserveForAllocationEncoder block = new ReserveForAllocationEncoder();
    private final IntArrayList exclude = new IntArrayList();
    private final IntArrayList existing = new IntArrayList();
    private @Nullable ItemsEncoder items;
    private boolean isItemOpen;
    private int itemOffset;

    /**
     * Starts a request without items at offset 0 of a buffer, and returns the command header for the caller to fill in.
     * {@code version} is the space version, which determines the space report that will cover the reservation.
     */
    public CommandHeaderEncoder wrap(final MutableDirectBuffer buffer, final long version) {
        // The item count is corrected at the end, so the caller need not know it in advance.
        items = Blank.message(encoder, buffer, messageHeader).itemsCount(ItemsEncoder.countMaxValue());
        isItemOpen = false;
        block.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return header(version);
    }

    /**
     * Sets the space version, which determines the space report that will cover the reservation, without changing the
     * items, for example to resend the request.
     *
     * @return the command header, for the caller to fill in.
     */
    public CommandHeaderEncoder header(final long version) {
        return block.version(version).header();
    }

    /**
     * Adds an item, which requests space for a number of identical extents.
     *
     * @param spaceClass the {@link SpaceClasses} number.
     * @return the encoder for its other fields, which are zero; valid until the next item is added.
     */
    public ItemsEncoder item(final int spaceClass) {
        closeItem();
        final ItemsEncoder item = requireNonNull(items).next();
        itemOffset = Blank.entry(encoder, ItemsEncoder.sbeBlockLength());
        isItemOpen = true;
        exclude.clear();
        existing.clear();
        return item.tier(SpaceClasses.tier(spaceClass))
                .provision(SpaceClasses.provision(spaceClass))
                .priority(SpaceClasses.priority(spaceClass));
    }

    /**
     * Returns the buffer offset of the last item, for callers that must write values that the setters do not accept.
     */
    public int itemOffset() {
        return itemOffset;
    }

    /** Adds a chunk that the last item must not use. */
    public void exclude(final int chunk) {
        exclude.addInt(chunk);
    }

    /** Adds a chunk that already holds a segment of the last item's extent. */
    public void existing(final int chunk) {
        existing.addInt(chunk);
    }

    /** Completes the message, and returns its length in bytes without the SBE message header. */
    public int encodedLength() {
        closeItem();
        requireNonNull(items).resetCountToIndex();
        return encoder.encodedLength();
    }

    private void closeItem() {
        if (!isItemOpen) {
            return;
        }
        isItemOpen = false;
        final ItemsEncoder item = requireNonNull(items);
        final ItemsEncoder.ExcludeEncoder excluded = item.excludeCount(exclude.size());
        for (int i = 0; i < exclude.size(); i++) {
            excluded.next().chunk(exclude.getInt(i));
        }
        final ItemsEncoder.ExistingEncoder existingGroup = item.existingCount(existing.size());
        for (int i = 0; i < existing.size(); i++) {
            existingGroup.next().chunk(existing.getInt(i));
        }
    }
}
