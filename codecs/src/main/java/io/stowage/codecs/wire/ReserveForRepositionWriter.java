package io.stowage.codecs.wire;

import static java.util.Objects.requireNonNull;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionEncoder;
import io.stowage.codecs.ReserveForRepositionEncoder.ItemsEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code ReserveForReposition}, as {@link ReserveForAllocationWriter} does its message. Reusable; allocates only when an item names more
 * chunks than any before. Not thread-safe.
 */
public final class ReserveForRepositionWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ReserveForRepositionEncoder encoder = new ReserveForRepositionEncoder();
    private final ReserveForRepositionEncoder block = new ReserveForRepositionEncoder();
    private final IntArrayList sources = new IntArrayList();
    private final IntArrayList exclude = new IntArrayList();
    private @Nullable ItemsEncoder items;
    private boolean isItemOpen;
    private int itemOffset;

    /**
     * Begins a request without items, at offset 0 of a buffer.
     *
     * @param kind why the segments are rebuilt on other chunks.
     * @return the header, to be filled by the sender.
     */
    public CommandHeaderEncoder wrap(final MutableDirectBuffer buffer, final long version, final RepositionKind kind) {
        // The count is put right at the end: the sender need not know it beforehand.
        items = Blank.message(encoder, buffer, messageHeader).kind(kind).itemsCount(ItemsEncoder.countMaxValue());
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

    /** The sender tells when the repositions end: each takes a slot at either end, or is refused for want of one. */
    public void takeSlots() {
        block.takesSlots(BooleanType.TRUE);
    }

    /**
     * Adds a segment.
     *
     * @param spaceClass number of {@link SpaceClasses}.
     * @param replace    chunk whose segment is missing, or is to be moved away.
     * @return its other fields, all zero; valid until the next item.
     */
    public ItemsEncoder item(final int spaceClass, final int replace) {
        closeItem();
        final ItemsEncoder item = requireNonNull(items).next();
        itemOffset = Blank.entry(encoder, ItemsEncoder.sbeBlockLength());
        isItemOpen = true;
        sources.clear();
        exclude.clear();
        return item.replace(replace)
                .tier(SpaceClasses.tier(spaceClass))
                .provision(SpaceClasses.provision(spaceClass))
                .priority(SpaceClasses.priority(spaceClass));
    }

    /** Where the fields of the last item begin in the buffer, for whoever must write there what no setter takes. */
    public int itemOffset() {
        return itemOffset;
    }

    /** Names a chunk with a healthy segment of the last item's extent. */
    public void source(final int chunk) {
        sources.addInt(chunk);
    }

    /** Names a chunk that the last item must not use. */
    public void exclude(final int chunk) {
        exclude.addInt(chunk);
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
        final ItemsEncoder.SourcesEncoder healthy = item.sourcesCount(sources.size());
        for (int i = 0; i < sources.size(); i++) {
            healthy.next().chunk(sources.getInt(i));
        }
        final ItemsEncoder.ExcludeEncoder excluded = item.excludeCount(exclude.size());
        for (int i = 0; i < exclude.size(); i++) {
            excluded.next().chunk(exclude.getInt(i));
        }
    }
}
