package io.stowage.server.journal;

import java.nio.ByteBuffer;
import net.openhft.chronicle.bytes.BytesStore;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A block of a cycle file, mapped for the writer. An excerpt begins in it, and may end in the overlap behind it, which the next block begins with.
 * Its bytes come first, then the word that publishes them, so that whoever sees the word sees them too.
 *
 * <p>Made by the {@link JournalHelper}, with all that Chronicle is to be asked for; after that for the writer's thread alone, on which it allocates nothing.
 */
final class MappedBlock {
    private static final int CACHE_LINE_LENGTH = 64;

    /** A usual command with all that stands around it. */
    private static final int PREFETCHED_LENGTH = 5 * CACHE_LINE_LENGTH;

    private final BytesStore<?, ?> mapping;
    private final UnsafeBuffer memory;
    private final long start;
    private final long end;
    private boolean isPrefetched;

    /** A block that somebody holds as long as it is written to. */
    MappedBlock(final BytesStore<?, ?> mapping) {
        this.mapping = mapping;
        this.start = mapping.start();
        this.end = mapping.safeLimit();
        this.memory = new UnsafeBuffer(mapping.addressForWrite(start), (int) (mapping.realCapacity() - start));
    }

    /** As Chronicle made it. */
    BytesStore<?, ?> mapping() {
        return mapping;
    }

    /** Offset in the file where the next one begins. */
    long end() {
        return end;
    }

    /** Whether an excerpt may begin at an offset of the file. */
    boolean contains(final long offset) {
        return start <= offset && offset < end;
    }

    /** Where an offset of the file is in memory. */
    long address(final long offset) {
        return memory.addressOffset() + offset - start;
    }

    /** Writes what remains in the buffer as the bytes of an excerpt. The file must have blocks for it: else it is a fault, of which the JVM tells when it likes. */
    void write(final long excerptOffset, final ByteBuffer content) {
        memory.putBytes(
                (int) (excerptOffset - start) + ExcerptCursor.WORD_LENGTH,
                content,
                content.position(),
                content.remaining());
    }

    /** Publishes an excerpt whose bytes are written. Their length must be a multiple of that of the word. */
    void publish(final long excerptOffset, final int length) {
        memory.putIntRelease((int) (excerptOffset - start), length);
        isPrefetched = false;
    }

    /**
     * Has the processor fetch the memory that the next excerpt goes to, once after each, by zeros where nothing stands. Stores become visible in
     * the order of the program: a reply that is written after the excerpt would wait for that memory too.
     *
     * @param offset      in the file after the last excerpt.
     * @param allottedEnd offset up to which the file has blocks of the disk.
     */
    void prefetch(final long offset, final long allottedEnd) {
        if (!isPrefetched && offset + PREFETCHED_LENGTH <= Math.min(end, allottedEnd)) {
            final int next = (int) (offset - start);
            for (int at = 0; at < PREFETCHED_LENGTH; at += CACHE_LINE_LENGTH) {
                memory.putInt(next + at, 0);
            }
        }
        isPrefetched = true;
    }
}
