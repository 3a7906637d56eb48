package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * The file of {@link RedoRecord}s. Its space is allocated in advance and used in cycles, so it works on a full disk. Only
 * {@link #write} may be called concurrently. The first block is the header:
 *
 * <pre>
 * | CRC32C: 4 | cycle: 8 | capacity: 8 |
 * </pre>
 */
final class Journal implements Closeable {
    private static final int HEADER_BYTES = 20;

    /** A cycle is named at random, so that no user's data in an old record can pass for a new record. */
    private static final SecureRandom CYCLES = new SecureRandom();

    private final FileChannel file;
    private final SharedFlush flush;
    private long cycle;

    /** The space for records, which is known to be allocated. After a power cut, the file may be longer. */
    private volatile long capacityBytes;

    interface Replay {
        void accept(RedoRecord redo) throws IOException;
    }

    Journal(final Path path) throws IOException {
        file = FileChannel.open(path, CREATE, READ, WRITE);
        flush = new SharedFlush(file);
    }

    /** Reads the header, and passes on the intact records of its cycle in their order. */
    void replay(final Replay replay) throws IOException {
        final ByteBuffer header = Blocks.read(file, 0, HEADER_BYTES);
        if (!Blocks.isSealed(header)) {
            grow(Blocks.roundUp(file.size()) - BLOCK_BYTES);
            return;
        }
        cycle = header.position(Integer.BYTES).getLong();
        capacityBytes = Math.clamp((file.size() / BLOCK_BYTES - 1) * BLOCK_BYTES, 0, header.getLong());
        // After a kill or a failed flush, a record may be only in the page cache. It must be durable before it is
        // applied.
        final List<Long> positions = new ArrayList<>();
        for (long position = BLOCK_BYTES; position < file.size(); ) {
            final RedoRecord redo = RedoRecord.read(file, cycle, position);
            if (redo != null) {
                redo.write(file, cycle, position);
                positions.add(position);
            }
            position += redo == null ? BLOCK_BYTES : redo.journalBytes();
        }
        flush.await();
        for (final long position : positions) {
            final RedoRecord redo = RedoRecord.read(file, cycle, position);
            if (redo == null) {
                throw new IOException("the journal's record at position " + position + " has become unreadable");
            }
            replay.accept(redo);
        }
    }

    long capacityBytes() {
        return capacityBytes;
    }

    /** Allocates more space, which the next {@link #restart} makes durable. A failure leaves the journal usable. */
    void grow(final long bytes) throws IOException {
        if (bytes <= capacityBytes) {
            return;
        }
        final long fileBytes = file.size();
        try {
            Blocks.allocate(file, BLOCK_BYTES + capacityBytes, BLOCK_BYTES + bytes);
        } catch (final IOException failure) {
            file.truncate(fileBytes);
            throw failure;
        }
        flush.await();
        capacityBytes = bytes;
    }

    /** Discards all records. The files that they changed must be flushed. */
    void restart() throws IOException {
        cycle = CYCLES.nextLong();
        final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
                .position(Integer.BYTES)
                .putLong(cycle)
                .putLong(capacityBytes);
        Blocks.write(file, 0, Blocks.seal(header));
        flush.await();
    }

    /** Stores a record durably, at an offset in the space for records. */
    void write(final long offset, final RedoRecord redo) throws IOException {
        redo.write(file, cycle, BLOCK_BYTES + offset);
        flush.await();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
