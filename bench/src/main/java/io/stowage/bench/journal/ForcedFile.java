package io.stowage.bench.journal;

import io.stowage.bench.harness.BenchException;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.probe.Preallocation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The baseline for group commit: writes each batch to a preallocated file, then calls fdatasync. */
final class ForcedFile implements AppendTarget {
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private final FileChannel channel;
    private final ByteBuffer bytes = BufferUtil.allocateDirectAligned(MAX_BATCH_BYTES, 64);
    private final UnsafeBuffer batch = new UnsafeBuffer(bytes);
    private int length;
    private long position;

    ForcedFile(final Path file, final long maxBytes) {
        try {
            Files.createFile(file);
            // If the file system cannot preallocate, the baseline uses a growing file.
            Preallocation.extend(file, maxBytes);
            channel = FileChannel.open(file, StandardOpenOption.WRITE);
        } catch (final IOException e) {
            throw new BenchException(
                    "no file can be written at " + file + " (" + FileErrors.describe(e, file) + ")", e);
        }
    }

    @Override
    public void append(final DirectBuffer command, final int commandLength) {
        batch.putBytes(length, command, 0, commandLength);
        length += commandLength;
    }

    @Override
    public void endBatch() {
        bytes.limit(length).position(0);
        try {
            while (bytes.hasRemaining()) {
                position += channel.write(bytes, position);
            }
            channel.force(false);
        } catch (final IOException e) {
            throw new BenchException("the baseline file cannot be forced (" + FileErrors.describe(e) + ")", e);
        }
        length = 0;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (final IOException e) {
            throw new BenchException("the baseline file cannot be closed (" + FileErrors.describe(e) + ")", e);
        }
    }
}
