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
 * Writes {@code ReserveForAllocation}. What is not told of an item is zero.
 *
 * <pre>{@code
 * address(writer.wrap(buffer, version));
 * writer.item(spaceClass).extents(4096).replicas((short) 3);
 * writer.exclude(7);
 * send(buffer, MessageHeaderEncoder.ENCODED_LENGTH + writer.encodedLength());
 * }</pre>
 *
 * <p>Reusable; allocates only when an item names more chunks than any before. Not thread-safe.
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

    /** Begins a request without items, at offset 0 of a buffer: the header, to be filled by the sender. */
    public CommandHeaderEncoder wrap(final MutableDirectBuffer buffer, final long version) {
        // The count is put right at the end: the sender need not know it beforehand.
        items = Blank.message(encoder, buffer, messageHeader).itemsCount(ItemsEncoder.countMaxValue());
        isItemOpen = false;
        block.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return header(version);
    }

    /**
     * Changes under which header and version the request is sent; the items stay as they are.
     *
     * @return the header, to be filled by the sender.
     */
    public CommandHeaderEncoder header(final long version) {
        return block.version(version).header();
    }

    /**
     * Adds an item.
     *
     * @param spaceClass number of {@link SpaceClasses}.
     * @return its other fields, all zero; valid until the next item.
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

    /** Where the fields of the last item begin in the buffer, for whoever must write there what no setter takes. */
    public int itemOffset() {
        return itemOffset;
    }

    /** Names a chunk that the last item must not use. */
    public void exclude(final int chunk) {
        exclude.addInt(chunk);
    }

    /** Names a chunk that holds a segment of the last item's extent already. */
    public void existing(final int chunk) {
        existing.addInt(chunk);
    }

    /** Ends the request: length without the SBE header, bytes. */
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
        final ItemsEncoder.ExistingEncoder there = item.existingCount(existing.size());
        for (int i = 0; i < existing.size(); i++) {
            there.next().chunk(existing.getInt(i));
        }
    }
}
