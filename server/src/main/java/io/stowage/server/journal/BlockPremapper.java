package io.stowage.server.journal;

import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import net.openhft.chronicle.bytes.MappedFile;
import net.openhft.chronicle.core.io.ReferenceOwner;
import org.jspecify.annotations.Nullable;

/**
 * Memory-maps the next block of a journal file before the writer reaches it, and unmaps old blocks, both on the
 * {@link JournalWorker} thread. The writer's current block always stays mapped.
 */
final class BlockPremapper {
    private final ReferenceOwner owner = ReferenceOwner.temporary("stowage-journal-blocks");
    private final JournalWorker worker;
    private final long blockBytes;
    private final Consumer<MappedBlock> onMapped;
    private final JournalWorker.Job map = this::map;
    private final JournalWorker.Job mapEarly = this::mapEarly;
    private @Nullable MappedFile file;
    private @Nullable MappedBlock behind;
    private @Nullable MappedBlock ahead;
    private long requestedBlock;

    /** Creates the mapper. The worker thread also calls {@code onMapped} for each newly mapped block. */
    BlockPremapper(final JournalWorker worker, final long blockBytes, final Consumer<MappedBlock> onMapped) {
        this.worker = worker;
        this.blockBytes = blockBytes;
        this.onMapped = onMapped;
    }

    /**
     * Makes a new journal file the one whose blocks are mapped, from its start. The mapped blocks of the previous file
     * must have been released.
     */
    void beginFile(final MappedFile cycleFile) {
        file = cycleFile;
        requestedBlock = 0;
    }

    /**
     * Starts to map the file's next block in the background once the writer is past the middle of the current one. If
     * the worker is busy, a later call retries.
     */
    void onWriterOffset(final long offset) {
        final long wanted = (offset + blockBytes / 2) / blockBytes;
        if (wanted > requestedBlock && !worker.isBusy()) {
            requestedBlock = wanted;
            worker.begin(mapEarly);
        }
    }

    /**
     * Returns the memory-mapped block of the journal file that contains the offset, waiting for it to be mapped if
     * necessary.
     */
    MappedBlock enter(final long offset) throws IOException {
        worker.finish();
        if (ahead == null || !ahead.contains(offset)) {
            requestedBlock = offset / blockBytes;
            worker.await(map);
        }
        return Objects.requireNonNull(ahead, "mapped");
    }

    private void mapEarly() {
        try {
            map();
        } catch (final IOException | RuntimeException | Error unmapped) {
            // The writer retries when it reaches the block, and handles a failure then.
        }
    }

    private void map() throws IOException {
        final MappedBlock next = new MappedBlock(
                Objects.requireNonNull(file, "in a file").acquireByteStore(owner, requestedBlock * blockBytes));
        release(behind);
        behind = ahead;
        ahead = next;
        onMapped.accept(next);
    }

    /**
     * Returns the most recently mapped block, which is the writer's or the next one, or null. Call on the worker
     * thread, or while that is idle.
     */
    @Nullable
    MappedBlock newest() {
        return ahead;
    }

    /** Releases the mapped blocks. Call on the worker thread, or while that is idle. */
    void release() {
        release(behind);
        release(ahead);
        behind = null;
        ahead = null;
        file = null;
    }

    private void release(final @Nullable MappedBlock block) {
        if (block != null) {
            block.mapping().release(owner);
        }
    }
}
