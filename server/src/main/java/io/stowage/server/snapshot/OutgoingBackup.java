package io.stowage.server.snapshot;

import io.stowage.engine.Engine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that a client downloads as a backup. A host keeps one at a time, until its last byte is read or the next
 * one is made. Thread-safe.
 */
public final class OutgoingBackup implements AutoCloseable {
    private static final long ENGINE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Path directory;
    private final Path file;
    private volatile @Nullable SnapshotFile current;

    public OutgoingBackup(final Path directory) {
        this.directory = directory;
        this.file = directory.resolve("outgoing-backup.bin");
    }

    /**
     * Writes the current state for a client to download, without pausing the engine. Replaces any previous backup.
     *
     * @param engineThread has the engine's thread complete a future with the engine.
     * @throws SnapshotException if that thread does not respond, or the file cannot be written.
     */
    public synchronized SnapshotFile make(final Consumer<CompletableFuture<Engine>> engineThread) {
        close();
        final long deadlineNs = System.nanoTime() + ENGINE_TIMEOUT_NS;
        try (SnapshotIntake intake = new SnapshotIntake(directory)) {
            final long position = intake.capture(engineThread, () -> {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new SnapshotException("the server's engine does not respond; check its log");
                }
            });
            intake.moveTo(file);
            final SnapshotFile made = new SnapshotFile(file, position, intake.length());
            current = made;
            return made;
        }
    }

    /**
     * Reads up to {@code maxBytes} bytes of the backup file from {@code offset}, and deletes the file after its last
     * byte. Returns null if the offset is outside it, or there is no backup taken at log position {@code position}.
     */
    public synchronized byte @Nullable [] read(final long position, final long offset, final int maxBytes) {
        final SnapshotFile kept = current;
        if (kept == null || kept.position() != position || offset < 0 || offset >= kept.bytes()) {
            return null;
        }
        final byte[] piece = new byte[(int) Math.min(maxBytes, kept.bytes() - offset)];
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(offset);
            in.readFully(piece);
        } catch (final IOException e) {
            throw new SnapshotException(file + " cannot be read (" + e + ")", e);
        }
        if (offset + piece.length == kept.bytes()) {
            close();
        }
        return piece;
    }

    @Override
    public void close() {
        current = null;
        try {
            Files.deleteIfExists(file);
        } catch (final IOException e) {
            throw new SnapshotException(file + " cannot be deleted (" + e + ")", e);
        }
    }
}
