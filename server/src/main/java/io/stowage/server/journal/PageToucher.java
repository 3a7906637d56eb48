package io.stowage.server.journal;

import io.stowage.probe.MemoryPages;
import io.stowage.probe.Reading;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pre-faults the journal's pages ahead of the writer, on its own thread, because the page fault of a first write costs
 * far more than the write. If the kernel lacks {@code MADV_POPULATE_WRITE} (Linux 5.14), the writer takes the faults
 * itself.
 *
 * <p>The writer does not wait, so the pages may be unmapped meanwhile. The call then fails or populates whatever is
 * mapped there now; no data changes either way.
 */
final class PageToucher implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PageToucher.class);
    private static final String THREAD_NAME = "stowage-journal-pages";

    private static final int PAGE_SHIFT = Integer.numberOfTrailingZeros(CycleWriter.PAGE_LENGTH);
    private static final int COUNT_BITS = 16;
    private static final long NOTHING = 0;

    /**
     * Consecutive failures after which pre-faulting is disabled. A single one may be due to a file that was just
     * rolled.
     */
    private static final int MAX_FAILURES = 3;

    /**
     * The pending request: the first page number, with the page count in the low bits, packed so that it is passed
     * atomically.
     */
    private final AtomicLong wanted = new AtomicLong(NOTHING);

    private final int pieceLength;
    private final Thread thread;
    private volatile boolean isBusy;
    private volatile boolean isClosed;
    private volatile boolean isRefused;
    private int refusals;

    /**
     * Starts the thread.
     *
     * @param pieceLength the bytes to pre-fault per system call. A call may occupy a CPU for milliseconds under memory
     *     pressure, and the main loop may be waiting for that CPU.
     */
    PageToucher(final int pieceLength) {
        this.pieceLength = pieceLength;
        thread = Thread.ofPlatform().daemon().name(THREAD_NAME).start(this::run);
    }

    /**
     * Requests background pre-faulting of {@code length} bytes from {@code address}, which must be whole pages and
     * fewer than 65,536. Replaces any request not yet started, and does nothing once the kernel has refused repeatedly.
     * Called on the writer thread; neither blocks nor allocates.
     */
    void touch(final long address, final long length) {
        if (!isRefused) {
            wanted.set(address >>> PAGE_SHIFT << COUNT_BITS | length >>> PAGE_SHIFT);
            LockSupport.unpark(thread);
        }
    }

    /**
     * Cancels the pending pre-faulting request and waits for a running one, so that pages no longer needed do not
     * allocate disk blocks. Thread-safe.
     */
    void cancel() {
        wanted.set(NOTHING);
        while (isBusy) {
            YieldingIdleStrategy.INSTANCE.idle();
        }
    }

    private void run() {
        try {
            while (!isClosed && !isRefused) {
                isBusy = true;
                final long pages = wanted.getAndSet(NOTHING);
                if (pages == NOTHING) {
                    isBusy = false;
                    LockSupport.park(this);
                } else {
                    populate(pages >>> COUNT_BITS << PAGE_SHIFT, (pages & (1 << COUNT_BITS) - 1) << PAGE_SHIFT);
                }
            }
        } finally {
            isBusy = false;
        }
    }

    @SuppressWarnings("restricted") // The kernel checks the range, and the segment is never read or written.
    private void populate(final long address, final long length) {
        final MemorySegment pages = MemorySegment.ofAddress(address).reinterpret(length);
        for (long done = 0; done < length; done += pieceLength) {
            final MemorySegment piece = pages.asSlice(done, Math.min(pieceLength, length - done));
            if (MemoryPages.populateForWrite(piece) instanceof Reading.Unavailable<Long> refused) {
                if (++refusals == MAX_FAILURES) {
                    isRefused = true;
                    LOGGER.info(
                            "the journal's pages are not being prefaulted ahead of the writer: {}", refused.reason());
                }
                return;
            }
            refusals = 0;
            YieldingIdleStrategy.INSTANCE.idle();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
