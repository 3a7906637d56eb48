package io.stowage.server.aeron;

import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.Configuration;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.probe.SparseFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.ObjIntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The segment files of one recording in an archive. They may be changed only while it is not running.
 *
 * @param stop the stop position in the catalog; negative if the recording was still being written when its process ended.
 */
public record Recording(
        Path archive,
        long id,
        long start,
        long stop,
        int termLength,
        int segmentLength,
        int initialTermId,
        int streamId) {
    /** The checksum that is recorded with each frame. */
    public static final Checksum CHECKSUM = Checksums.crc32c();

    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int READ_BYTES = 256 << 10;
    private static final int SECTOR_BYTES = 512;

    public boolean isOpen() {
        return stop < 0;
    }

    /**
     * Returns where the unbroken sequence of valid frames from position {@code from} ends: at the first missing or
     * damaged frame, or at the recording's stop position. A frame must start at {@code from}.
     */
    public long validEnd(final long from) throws IOException {
        return scan(from, Long.MAX_VALUE, (block, offset) -> {});
    }

    /**
     * Passes the frames from position {@code from} on to {@code frames}, each as a buffer and an offset. Stops at the
     * first invalid frame, at {@code to} or at the recording's end, and returns that position.
     */
    public long scan(final long from, final long to, final ObjIntConsumer<UnsafeBuffer> frames) throws IOException {
        final long limit = isOpen() ? to : Math.min(to, stop);
        final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_BYTES);
        long position = Math.min(from, limit);
        long before;
        do {
            before = position;
            final UnsafeBuffer block = new UnsafeBuffer(bytes, 0, read(position, bytes));
            int length;
            while (position < limit && (length = frameLength(block, (int) (position - before), position)) > 0) {
                frames.accept(block, (int) (position - before));
                position += length;
            }
        } while (position > before);
        BufferUtil.free(bytes);
        return position;
    }

    /**
     * Returns the aligned length of the frame at {@code offset} in the block, or 0 if it is invalid or its data extends
     * beyond the block. {@code position} is the frame's position in the recording.
     */
    private int frameLength(final UnsafeBuffer block, final int offset, final long position) {
        if (offset + HEADER > block.capacity()) {
            return 0;
        }
        final int termOffset = (int) (position & (termLength - 1));
        final int length = BitUtil.align(FrameDescriptor.frameLength(block, offset), FrameDescriptor.FRAME_ALIGNMENT);
        if (length < HEADER
                || length > termLength - termOffset
                || !FrameChecksums.isHeaderValid(block.addressOffset() + offset)
                || DataHeaderFlyweight.termOffset(block, offset) != termOffset
                || DataHeaderFlyweight.termId(block, offset) != initialTermId + (int) (position / termLength)
                || DataHeaderFlyweight.streamId(block, offset) != streamId) {
            return 0;
        }
        if (FrameDescriptor.isPaddingFrame(block, offset)) {
            return termOffset + length == termLength ? length : 0;
        }
        // The archive stores the checksum in place of the session ID.
        final boolean isValid = offset + length <= block.capacity()
                && CHECKSUM.compute(block.addressOffset(), offset + HEADER, length - HEADER)
                        == FrameDescriptor.frameSessionId(block, offset);
        return isValid ? length : 0;
    }

    /**
     * Returns whether the invalid frame at a position is an unfinished write rather than damage: only zeros follow its
     * start or a sector boundary in it, and no flipped bit explains it. False if the segment file is missing or short.
     */
    public boolean isUnwrittenAt(final long position) throws IOException {
        if (segment(position).toFile().length() < segmentLength) {
            return false;
        }
        final long written = writtenBeyond(position);
        final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_BYTES);
        final UnsafeBuffer frame = new UnsafeBuffer(bytes, 0, read(position, bytes));
        final int length = Math.clamp(frame.getInt(0), HEADER, Configuration.MAX_UDP_PAYLOAD_LENGTH);
        return written == 0
                || (BitUtil.align(position + written, SECTOR_BYTES) < position + length
                        && !IndexChecksums.correctBit(frame, 0, length, () -> frameLength(frame, 0, position) > 0));
    }

    /** Returns the checksum stored in the header of the first retained frame, without verifying it. */
    public int firstChecksum() throws IOException {
        final ByteBuffer header = ByteBuffer.allocate(HEADER);
        read(start, header);
        return FrameDescriptor.frameSessionId(new UnsafeBuffer(header), 0);
    }

    /**
     * Returns the distance in bytes from a position to the end of the recording's last non-zero byte, or 0 if only
     * zeros follow.
     */
    public long writtenBeyond(final long position) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_BYTES);
        final ByteBuffer zeros = ByteBuffer.allocate(READ_BYTES);
        long end = position;
        for (final long base : segmentsFrom(position)) {
            final long dataEnd = base + SparseFiles.dataEnd(segment(base), segmentLength);
            int length;
            for (long at = Math.max(base, position); at < dataEnd && (length = read(at, bytes)) > 0; at += length) {
                if (bytes.flip().mismatch(zeros.limit(length)) >= 0) {
                    int last = length;
                    while (bytes.get(last - 1) == 0) {
                        last--;
                    }
                    end = at + last;
                }
            }
        }
        return end - position;
    }

    /** Keeps the files that a truncation would change, if there is space. They may hold the only copy of entries. */
    public void saveTail(final long position) throws IOException {
        for (final long base : writtenBeyond(position) > 0 ? segmentsFrom(position) : new long[0]) {
            final Path saved = Path.of(segment(base) + ".cut-at-" + position);
            if (Files.notExists(saved) && archive.toFile().getUsableSpace() > 2L * segmentLength) {
                DurableFiles.forceTree(Files.copy(segment(base), saved));
            }
        }
    }

    /** Durably erases everything from a position on, so that no old frame can reappear after new ones. */
    public void truncate(final long position) throws IOException {
        for (final long base : segmentsFrom(position)) {
            if (base > position) {
                Files.delete(segment(base));
                continue;
            }
            try (RandomAccessFile file = new RandomAccessFile(segment(base).toFile(), "rw")) {
                final byte[] zeros = new byte[READ_BYTES];
                file.seek(position - base);
                for (long left = Math.min(writtenBeyond(position), base + segmentLength - position);
                        left > 0;
                        left -= zeros.length) {
                    file.write(zeros, 0, (int) Math.min(left, zeros.length));
                }
                file.setLength(segmentLength);
                file.getChannel().force(true);
            }
        }
        DurableFiles.forceDirectory(archive);
    }

    /** Returns the file that contains a position. */
    public Path segment(final long position) {
        return archive.resolve(id + "-" + segmentBase(position) + ".rec");
    }

    private long segmentBase(final long position) {
        return AeronArchive.segmentFileBasePosition(start, position, termLength, segmentLength);
    }

    private long[] segmentsFrom(final long position) throws IOException {
        final Pattern name = Pattern.compile(id + "-(\\d+)\\.rec");
        try (Stream<Path> files = Files.list(archive)) {
            return files.map(file -> name.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .mapToLong(found -> Long.parseLong(found.group(1)))
                    .filter(base -> base >= segmentBase(position))
                    .sorted()
                    .toArray();
        }
    }

    /**
     * Reads from a recording position until the buffer is full or the segment file ends. Returns the number of bytes
     * read, or 0 if the file is missing.
     */
    private int read(final long position, final ByteBuffer bytes) throws IOException {
        bytes.clear();
        try (FileChannel file = FileChannel.open(segment(position))) {
            file.position(position - segmentBase(position));
            int count;
            do {
                count = file.read(bytes);
            } while (count > 0);
            return bytes.position();
        } catch (final NoSuchFileException missing) {
            return 0;
        }
    }
}
