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
 * Brings the pages that the writer comes to next into memory, on a thread of its own: the first write to a page of a mapped file is a
 * fault, which costs many times what the bytes cost. Where the kernel does not do it ({@code MADV_POPULATE_WRITE}, Linux 5.14) the
 * writer takes its faults itself.
 *
 * <p>The pages may be unmapped meanwhile, for the writer does not wait: then the kernel refuses, or populates what is mapped
 * there now; no byte changes in any case.
 */
final class PageToucher implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PageToucher.class);
    private static final String THREAD_NAME = "stowage-journal-pages";

    private static final int PAGE_SHIFT = Integer.numberOfTrailingZeros(CycleWriter.PAGE_LENGTH);
    private static final int COUNT_BITS = 16;
    private static final long NOTHING = 0;

    /** Once may be a file that was rolled meanwhile; so often in a row, the kernel cannot do it. */
    private static final int REFUSALS = 3;

    /** Number of the first page, and how many they are in the low bits: one word, so that it is handed over as a whole. */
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
     * @param pieceLength bytes at once: the kernel may hold on to the processor until it is through with them, for milliseconds where it
     *                    has to find the memory first, and the loop may be the one that waits for that processor.
     */
    PageToucher(final int pieceLength) {
        this.pieceLength = pieceLength;
        thread = Thread.ofPlatform().daemon().name(THREAD_NAME).start(this::run);
    }

    /**
     * Asks for whole pages, fewer than 65,536; what was asked for before and not begun yet is forgotten. By the writer's thread, which
     * does not wait and allocates nothing.
     */
    void touch(final long address, final long length) {
        if (!isRefused) {
            wanted.set(address >>> PAGE_SHIFT << COUNT_BITS | length >>> PAGE_SHIFT);
            LockSupport.unpark(thread);
        }
    }

    /**
     * Forgets what was asked for, and waits until nothing is being brought in: a page that the file has no use for any more would take blocks
     * of the disk. By any thread.
     */
    void forget() {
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

    @SuppressWarnings("restricted") // The kernel checks the range; nothing reads or writes it by the segment.
    private void populate(final long address, final long length) {
        final MemorySegment pages = MemorySegment.ofAddress(address).reinterpret(length);
        for (long done = 0; done < length; done += pieceLength) {
            final MemorySegment piece = pages.asSlice(done, Math.min(pieceLength, length - done));
            if (MemoryPages.populateForWrite(piece) instanceof Reading.Unavailable<Long> refused) {
                if (++refusals == REFUSALS) {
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
