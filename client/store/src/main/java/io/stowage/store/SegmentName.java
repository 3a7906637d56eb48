package io.stowage.store;

import io.stowage.client.keeper.SegmentRequest;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Identifies a segment. Its text, {@code EXTENT@CHUNK}, is the name of the segment's file. */
record SegmentName(long extent, int chunk) {
    static SegmentName of(final SegmentRequest request) {
        return new SegmentName(request.extent(), request.chunk());
    }

    /** Returns null for a file that is not named like a segment. */
    static @Nullable SegmentName of(final Path file) {
        final String text = String.valueOf(file.getFileName());
        final int at = text.indexOf('@');
        try {
            final SegmentName name = new SegmentName(
                    Long.parseLong(text.substring(0, Math.max(at, 0))), Integer.parseInt(text.substring(at + 1)));
            return name.toString().equals(text) ? name : null;
        } catch (final NumberFormatException _) {
            return null;
        }
    }

    @Override
    public String toString() {
        return extent + "@" + chunk;
    }
}
