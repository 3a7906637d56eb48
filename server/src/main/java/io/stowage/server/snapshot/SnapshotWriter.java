package io.stowage.server.snapshot;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.engine.Engine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.agrona.DirectBuffer;

/**
 * Writes an engine's state to a file atomically: it writes and flushes a temporary file, renames it, and flushes the
 * directory.
 */
final class SnapshotWriter {
    /** The name suffix of a temporary file. */
    static final String UNFINISHED = ".tmp";

    private static final int PIECE_LENGTH = 1 << 20;

    private SnapshotWriter() {}

    /**
     * Writes a snapshot file.
     *
     * @param target the file, which is replaced if it exists.
     * @return the file's length in bytes.
     * @throws IOException if the file cannot be written; no partial file remains.
     */
    static long write(final Engine engine, final Path target) throws IOException {
        final Path unfinished = unfinished(target);
        try {
            final long bytes = writeAndForce(engine, unfinished);
            Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
            forceParent(target);
            return bytes;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Returns the temporary path under which this process writes a target file. */
    static Path unfinished(final Path target) {
        return target.resolveSibling(
                target.getFileName() + "-" + ProcessHandle.current().pid() + UNFINISHED);
    }

    private static long writeAndForce(final Engine engine, final Path file) throws IOException {
        final ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_LENGTH);
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            engine.snapshot((buffer, offset, length) -> writeAll(channel, piece, buffer, offset, length));
            channel.force(true);
            return channel.size();
        } catch (final UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static void writeAll(
            final FileChannel channel,
            final ByteBuffer piece,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        try {
            for (int done = 0; done < length; ) {
                final int next = Math.min(length - done, PIECE_LENGTH);
                piece.clear().limit(next);
                buffer.getBytes(offset + done, piece, 0, next);
                while (piece.hasRemaining()) {
                    channel.write(piece);
                }
                done += next;
            }
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static void forceParent(final Path target) throws IOException {
        DurableFiles.forceDirectory(target.toAbsolutePath().resolveSibling(""));
    }
}
