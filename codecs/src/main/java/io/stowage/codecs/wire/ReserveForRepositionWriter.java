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
 * Encodes a {@code ReserveForReposition} message; it is used like {@link ReserveForAllocationWriter}. Reusable;
 * allocates only when an item lists more chunks than any before. Not thread-safe.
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
     * Starts a request without items, at offset 0 of a buffer. {@code version} is the space version of the reservation,
     * which determines the space report that covers it.
     *
     * @param kind whether the segments are rebuilt or moved.
     * @return the command header, for the caller to fill in.
     */
    public CommandHeaderEncoder wrap(final MutableDirectBuffer buffer, final long version, final RepositionKind kind) {
        // The item count is corrected at the end, so the caller need not know it in advance.
        items = Blank.message(encoder, buffer, messageHeader).kind(kind).itemsCount(ItemsEncoder.countMaxValue());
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
     * Makes each copy take a slot (a concurrency permit) at its sources and destination, or be refused if none is free.
     * The sender must then report when each copy ends.
     */
    public void takeSlots() {
        block.takesSlots(BooleanType.TRUE);
    }

    /**
     * Adds a segment to rebuild or move.
     *
     * @param spaceClass the {@link SpaceClasses} number.
     * @param replace the id of the chunk whose segment is missing or should move.
     * @return the encoder for its other fields, which are zero; valid until the next item is added.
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

    /**
     * Returns the buffer offset of the last item, for callers that must write values that the setters do not accept.
     */
    public int itemOffset() {
        return itemOffset;
    }

    /** Adds a chunk that holds a healthy segment of the last item's extent. */
    public void source(final int chunk) {
        sources.addInt(chunk);
    }

    /** Adds a chunk that the last item must not use. */
    public void exclude(final int chunk) {
        exclude.addInt(chunk);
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
