package io.stowage.server.files;

import io.aeron.logbuffer.LogBufferDescriptor;
import io.stowage.probe.MemoryPages;
import org.agrona.DirectBuffer;

/** The three term buffers through which Aeron passes a stream. A page of them takes memory from its first use on. */
public final class TermRing {
    /** The address of each term buffer, or 0 until a frame has been seen in it. */
    private final long[] addresses = new long[LogBufferDescriptor.PARTITION_COUNT];

    private final int initialTermId;
    private final int termLength;

    public TermRing(final int initialTermId, final int termLength) {
        this.initialTermId = initialTermId;
        this.termLength = termLength;
    }

    public void locate(final int termId, final DirectBuffer term) {
        addresses[LogBufferDescriptor.indexByTerm(initialTermId, termId)] = term.addressOffset();
    }

    /** Frees the whole pages between two positions of the stream. The buffers must stay mapped meanwhile. */
    public void free(final long from, final long to) {
        long position = Math.max(0, from);
        while (position < to) {
            final long end = Math.min(to, (position | (termLength - 1)) + 1);
            final long term = addresses[(int) (position / termLength % addresses.length)];
            if (term != 0) {
                MemoryPages.punchHole(WholePages.within(term + position % termLength, end - position));
            }
            position = end;
        }
    }
}
