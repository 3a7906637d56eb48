package io.stowage.codecs.wire;

import static java.util.Objects.requireNonNull;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RemoveExtentsEncoder;
import io.stowage.codecs.UpdateProvisionEncoder;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes {@code RemoveExtents} and {@code UpdateProvision}, which both list segments by chunk and space class.
 * Reusable; does not allocate. Not thread-safe.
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
     * Starts a message without rows, at offset 0 of a buffer. {@code version} identifies the space report that the
     * message corrects.
     *
     * @param isRemoval true if the segments were removed, false if they became thin.
     * @return the command header, for the caller to fill in.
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
     * Adds a row with the number and total size of the segments that were removed or made thin on one chunk.
     *
     * @param spaceClass the {@link SpaceClasses} number; for segments that became thin, their previous thick class.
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

    /** Returns the buffer offset of the last row, for callers that must write values that the setters do not accept. */
    public int rowOffset() {
        return rowOffset;
    }

    /** Completes the message, and returns its length in bytes without the SBE message header. */
    public int encodedLength() {
        if (isRemoval) {
            requireNonNull(removed).resetCountToIndex();
            return removal.encodedLength();
        }
        requireNonNull(madeThin).resetCountToIndex();
        return provision.encodedLength();
    }
}
