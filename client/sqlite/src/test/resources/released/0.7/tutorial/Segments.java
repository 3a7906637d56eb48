import static java.nio.file.StandardOpenOption.*;

import io.stowage.client.keeper.*;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;

record Segments(Directories directories, DiskQueues queues) implements Disks {
    interface Directories { Path of(Chunk chunk) throws IOException; }

    byte[] read(Chunk chunk, Extent extent, long offset, int length) throws IOException {
        return get(current(chunk, extent), 8 + offset, length).array();
    }

    long write(Chunk chunk, Extent extent, long offset, byte[] data, long generation) throws IOException {
        Path file = current(chunk, extent);
        put(file, 8 + offset, ByteBuffer.wrap(data));
        return setGeneration(file, generation);
    }

    public CompletableFuture<Long> copy(Copy copy) {
        record Block(long generation, ByteBuffer bytes) {}
        Chunk source = copy.sources().getFirst(), destination = copy.destination();
        long id = copy.extent().id();
        return copy.inBlocks(4096, new BlockCopier() {
            public CompletableFuture<?> create() {
                return queues.submit(destination.id(), () -> {
                    Files.deleteIfExists(file(destination, id));
                    return setGeneration(file(destination, id), 0);
                });
            }

            public CompletableFuture<Long> copyBlock(long offset, int length) {
                return queues.submit(source.id(), () -> new Block(generation(file(source, id)), get(file(source, id), 8 + offset, length)))
                        .thenCompose(block -> queues.submit(destination.id(), () -> {
                            put(file(destination, id), 8 + offset, block.bytes());
                            return block.generation();
                        }));
            }

            public CompletableFuture<?> seal(long generation) {
                return queues.submit(destination.id(), () -> setGeneration(file(destination, id), generation));
            }
        });
    }

    public CompletableFuture<List<StoredSegment>> list(Chunk chunk) {
        return queues.submit(chunk.id(), () -> {
            var segments = new ArrayList<StoredSegment>();
            try (var files = Files.newDirectoryStream(directories.of(chunk), "*@*")) {
                for (Path file : files) {
                    var name = file.getFileName().toString().split("@");
                    segments.add(new StoredSegment(Long.parseLong(name[0]), Integer.parseInt(name[1]), generation(file)));
                }
            }
            return segments;
        });
    }

    public CompletableFuture<?> delete(Chunk chunk, long id) {
        return queues.submit(chunk.id(), () -> Files.deleteIfExists(file(chunk, id)));
    }

    private Path file(Chunk chunk, long id) throws IOException {
        return directories.of(chunk).resolve(id + "@" + chunk.id());
    }

    private Path current(Chunk chunk, Extent extent) throws IOException {
        if (chunk == null || generation(file(chunk, extent.id())) < extent.generation()) throw new IOException("outdated segment");
        return file(chunk, extent.id());
    }

    private long generation(Path file) throws IOException {
        return get(file, 0, 8).getLong();
    }

    private long setGeneration(Path file, long generation) throws IOException {
        put(file, 0, ByteBuffer.allocate(8).putLong(0, generation));
        try (var parent = FileChannel.open(file.getParent())) {
            parent.force(true);  // the file may be new
        }
        return generation;
    }

    private ByteBuffer get(Path file, long position, int length) throws IOException {
        var bytes = ByteBuffer.allocate(length);
        try (var channel = FileChannel.open(file)) {
            while (channel.read(bytes, position + bytes.position()) > 0) {}
        } catch (NoSuchFileException neverWritten) {}
        return bytes.clear();
    }

    private void put(Path file, long position, ByteBuffer bytes) throws IOException {
        try (var channel = FileChannel.open(file, CREATE, WRITE, DSYNC)) {
            while (bytes.hasRemaining()) channel.write(bytes, position + bytes.position());
        }
    }
}
