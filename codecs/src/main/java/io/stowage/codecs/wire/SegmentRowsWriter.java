package io.stowage.codecs.wire;

import static java.util.Objects.requireNonNull;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RemoveExtentsEncoder;
import io.stowage.codecs.UpdateProvisionEncoder;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code RemoveExtents} and {@code UpdateProvision}: both name segments by chunk and space class. Reusable; allocates nothing. Not
 * thread-safe.
 */
public final class SegmentRowsWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CommandHeaderEncoder header = new CommandHeaderEncoder();
    private final RemoveExtentsEncoder removal = new RemoveExtentsEncoder();
    private final UpdateProvisionEncoder provision = new UpdateProvisionEncoder();
    private RemoveExtentsEncoder.@Nullable RowsEncoder removed;
    private UpdateProvisionEncoder.@Nullable RowsEncoder madeThin;
    private boolean isRemoval;
    private int rowOffset;

    /**
     * Begins a message without rows, at offset 0 of a buffer.
     *
     * @param isRemoval whether the segments are gone; else they became thin.
     * @return the header, to be filled by the sender.
     */
    public CommandHeaderEncoder wrap(final MutableDirectBuffer buffer, final boolean isRemoval, final long version) {
        this.isRemoval = isRemoval;
        if (isRemoval) {
            removed = Blank.message(removal, buffer, messageHeader)
                    .version(version)
                    .rowsCount(RemoveExtentsEncoder.RowsEncoder.countMaxValue());
        } else {
            madeThin = Blank.message(provision, buffer, messageHeader)
                    .version(version)
                    .rowsCount(UpdateProvisionEncoder.RowsEncoder.countMaxValue());
        }
        return header.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
    }

    /**
     * Adds a row.
     *
     * @param spaceClass number of {@link SpaceClasses}; a segment that became thin was thick.
     */
    public void row(final int chunk, final int spaceClass, final long segments, final long bytes) {
        if (isRemoval) {
            final RemoveExtentsEncoder.RowsEncoder row = requireNonNull(removed).next();
            rowOffset = Blank.entry(removal, RemoveExtentsEncoder.RowsEncoder.sbeBlockLength());
            row.bytes(bytes)
                    .chunk(chunk)
                    .segments((int) segments)
                    .tier(SpaceClasses.tier(spaceClass))
                    .provision(SpaceClasses.provision(spaceClass))
                    .priority(SpaceClasses.priority(spaceClass));
        } else {
            final UpdateProvisionEncoder.RowsEncoder row =
                    requireNonNull(madeThin).next();
            rowOffset = Blank.entry(provision, UpdateProvisionEncoder.RowsEncoder.sbeBlockLength());
            row.bytes(bytes)
                    .chunk(chunk)
                    .segments((int) segments)
                    .tier(SpaceClasses.tier(spaceClass))
                    .priority(SpaceClasses.priority(spaceClass));
        }
    }

    /** Where the last row begins in the buffer, for whoever must write there what no setter takes. */
    public int rowOffset() {
        return rowOffset;
    }

    /** Ends the message: length without the SBE header, bytes. */
    public int encodedLength() {
        if (isRemoval) {
            requireNonNull(removed).resetCountToIndex();
            return removal.encodedLength();
        }
        requireNonNull(madeThin).resetCountToIndex();
        return provision.encodedLength();
    }
}
