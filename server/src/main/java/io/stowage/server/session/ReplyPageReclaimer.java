package io.stowage.server.session;

import io.aeron.ExclusivePublication;
import io.aeron.ReservedValueSupplier;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.stowage.server.files.TermRing;
import org.agrona.DirectBuffer;

/**
 * Frees the shared memory of replies that a client has long received. Without it, each session would in time fill three
 * term buffers. Pass it to every offer, from which it learns their addresses. Confined to the thread that offers.
 *
 * <p>A busy session loses no pages: it has gone around its ring before anything is old enough.
 */
final class ReplyPageReclaimer implements ReservedValueSupplier {
    /** A client may ask for a lost packet until its stream times out, which takes this long by Aeron's default. */
    static final long KEEP_MS = 10_000;

    /** Aeron's default receive window. No client with that window can miss anything older, however long it waits. */
    private static final long MARGIN_BYTES = 128 << 10;

    /** The least that is freed at once, and a multiple of the page size. */
    private static final long STEP_BYTES = 64 << 10;

    private final ExclusivePublication publication;
    private final TermRing ring;
    private long checkedAtMs;
    private long sentPosition;
    private long freedPosition;

    ReplyPageReclaimer(final ExclusivePublication publication) {
        this.publication = publication;
        ring = new TermRing(publication.initialTermId(), publication.termBufferLength());
    }

    @Override
    public long get(final DirectBuffer termBuffer, final int termOffset, final int frameLength) {
        ring.locate(publication.termId(), termBuffer);
        return 0;
    }

    void tick(final long nowMs) {
        if (nowMs - checkedAtMs < KEEP_MS || publication.isClosed()) {
            return;
        }
        final long termLength = publication.termBufferLength();
        final long position = publication.position();
        final long to = (sentPosition - MARGIN_BYTES) & -STEP_BYTES;
        if (to > freedPosition) {
            // Over UDP, Aeron writes zeros one term behind the sender, and so takes freed pages again.
            ring.free(
                    Math.max(freedPosition - termLength, position - LogBufferDescriptor.PARTITION_COUNT * termLength),
                    to);
            freedPosition = to;
        }
        checkedAtMs = nowMs;
        // The limit is at most half a term ahead of the sender, or over IPC of the reader.
        sentPosition = Math.min(position, publication.positionLimit() - termLength / 2);
    }
}
