package io.stowage.server.snapshot;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.engine.Engine;
import io.stowage.engine.snapshot.FrozenState;
import io.stowage.engine.snapshot.SnapshotCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Receives a snapshot in pieces. It is written to a temporary file in the snapshot directory, loaded from there, and
 * published once verified. Not thread-safe.
 */
public final class SnapshotIntake implements AutoCloseable {
    private static final int BUFFER_LENGTH = 1 << 20;
    private static final long POLL_NS = 10_000_000;

    private final SnapshotStore store;
    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer buffered = ByteBuffer.allocateDirect(BUFFER_LENGTH);
    private long length;

    /**
     * Starts to receive a snapshot, by creating a temporary file for it.
     *
     * @param home the data directory, which the caller must have locked.
     * @throws SnapshotException if the file cannot be created.
     */
    public SnapshotIntake(final Path home) {
        store = new SnapshotStore(home);
        file = store.unfinished();
        try {
            Files.createDirectories(file.getParent());
            channel = FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
        } catch (final IOException e) {
            throw failed(file, e);
        }
    }

    /** Returns the number of bytes received. */
    public long length() {
        return length;
    }

    /**
     * Appends bytes to the snapshot.
     *
     * @throws SnapshotException if they cannot be written.
     */
    public void add(final DirectBuffer source, final int offset, final int count) {
        try {
            for (int done = 0; done < count; ) {
                if (!buffered.hasRemaining()) {
                    drain();
                }
                final int next = Math.min(count - done, buffered.remaining());
                source.getBytes(offset + done, buffered, next);
                done += next;
            }
            length += count;
        } catch (final IOException e) {
            throw failed(file, e);
        }
    }

    /**
     * Replaces an engine's state with the received snapshot.
     *
     * @param position the expected log position.
     * @param stateHash the expected state hash.
     * @throws SnapshotException if the snapshot is invalid or does not match; the engine must then be closed.
     */
    public void load(final Engine engine, final long position, final long stateHash) {
        final long hash = read(snapshot -> {
            engine.load(snapshot, 0, snapshot.capacity());
            // Use the snapshot's hash rather than the engine's, whose rows move if the limits were lowered.
            return SnapshotCheck.stateHash(snapshot, 0);
        });
        if (engine.position() != position || hash != stateHash) {
            throw new SnapshotException("the received snapshot holds the state at position " + engine.position()
                    + " with hash " + Long.toHexString(hash) + ", but should be at " + position + " with "
                    + Long.toHexString(stateHash) + "; fetch it from another member");
        }
    }

    /**
     * Receives the state of a running engine, and returns its position. The engine's thread only freezes the state.
     *
     * @param engineThread has that thread complete a future with the engine.
     * @param whileWaiting may throw to give up.
     */
    long capture(final Consumer<CompletableFuture<Engine>> engineThread, final Runnable whileWaiting) {
        final CompletableFuture<Engine> request = new CompletableFuture<>();
        final CompletableFuture<FrozenState> frozen = request.thenApply(Engine::freeze);
        try {
            engineThread.accept(request);
            while (!frozen.isDone()) {
                whileWaiting.run();
                LockSupport.parkNanos(POLL_NS);
            }
            frozen.join().writeTo(this::add);
        } finally {
            // The engine may still answer a request that was given up.
            final var _ = frozen.thenAccept(FrozenState::close);
        }
        addHashes(request.join());
        return frozen.join().position();
    }

    /** Completes a snapshot that was taken without hashes, and returns its state hash. The engine is not changed. */
    public long addHashes(final Engine engine) {
        return read(snapshot -> engine.snapshotHashes(snapshot, this::overwrite));
    }

    private void overwrite(final long offset, final long value) {
        final ByteBuffer bytes =
                ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, value);
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes, offset + bytes.position());
            }
        } catch (final IOException e) {
            throw failed(file, e);
        }
    }

    /** Flushes the file, and applies a function to its contents. */
    long read(final ToLongFunction<DirectBuffer> reader) {
        try {
            drain();
            channel.force(true);
            if (length == 0 || length > Integer.MAX_VALUE) {
                throw new SnapshotException("the received snapshot has an impossible size of " + length + " bytes");
            }
            final MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, length);
            try {
                return reader.applyAsLong(new UnsafeBuffer(mapped));
            } finally {
                BufferUtil.free(mapped);
            }
        } catch (final IOException | IllegalArgumentException e) {
            throw new SnapshotException("the received snapshot cannot be loaded: " + FileErrors.describe(e), e);
        }
    }

    /**
     * Atomically renames the received temporary file, making it the data directory's snapshot for the given log
     * position.
     *
     * @throws SnapshotException if it cannot be renamed.
     */
    public void publish(final long position) {
        moveTo(store.file(position));
    }

    void moveTo(final Path target) {
        try {
            Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
            SnapshotWriter.forceParent(target);
        } catch (final IOException e) {
            throw failed(target, e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
            Files.deleteIfExists(file);
        } catch (final IOException e) {
            throw failed(file, e);
        }
    }

    private void drain() throws IOException {
        buffered.flip();
        while (buffered.hasRemaining()) {
            channel.write(buffered);
        }
        buffered.clear();
    }

    private static SnapshotException failed(final Path file, final IOException e) {
        return new SnapshotException(
                "the snapshot " + file + " cannot be written (" + e + "); check free space and permissions", e);
    }
}
