package io.stowage.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file system in memory that promises no more than POSIX. Until its flush, each change of a sector, a file's length or
 * a name may survive a power cut or not. A failed flush forgets the file's changes, as Linux does, and reads still see them.
 */
final class MemoryDisk {
    static final int SECTOR_BYTES = 512;
    private static final byte[] ZEROS = new byte[SECTOR_BYTES];

    enum Call {
        WRITE,
        FLUSH,
        RENAME_OR_DELETE
    }

    /** Runs before each call, without the disk's lock. It may throw to fail the call. */
    interface Hook {
        void before(Call call, String path) throws IOException;
    }

    /** The content of a file. The arrays are never changed. */
    static final class Content {
        final TreeMap<Long, byte[]> sectors = new TreeMap<>();
        long size;

        Content copy() {
            final Content copy = new Content();
            copy.sectors.putAll(sectors);
            copy.size = size;
            return copy;
        }
    }

    static final class Inode {
        Content cached = new Content();
        Content durable = new Content();
    }

    private sealed interface Change {}

    @SuppressWarnings("ArrayRecordComponent") // Changes are compared by identity.
    private record Sector(Inode file, long index, byte[] bytes) implements Change {}

    private record Length(Inode file, long size) implements Change {}

    private record Name(String path, @Nullable Inode file) implements Change {}

    final Path root = new MemoryProvider(this).path(Path.of("/"));
    final Set<String> directories = new HashSet<>(Set.of("/"));
    final Map<String, Inode> names = new TreeMap<>();
    final Set<MemoryChannel> channels = new HashSet<>();
    volatile Hook hook = (_, _) -> {};
    volatile long capacityBytes = Long.MAX_VALUE;

    private final Map<String, Inode> durableNames = new TreeMap<>();
    private final List<Change> unflushed = new ArrayList<>();

    synchronized int unflushedCount() {
        return unflushed.size();
    }

    /** Returns the disk that a power cut leaves. The unflushed changes are numbered in their order. */
    synchronized MemoryDisk afterPowerCut(final IntPredicate survives) {
        final Map<String, Inode> survivors = new TreeMap<>(durableNames);
        final Map<Inode, Content> contents = new HashMap<>();
        for (int i = 0; i < unflushed.size(); i++) {
            if (survives.test(i)) {
                switch (unflushed.get(i)) {
                    case Name name -> survivors.compute(name.path, (_, _) -> name.file);
                    case Length length ->
                        contents.computeIfAbsent(length.file, file -> file.durable.copy()).size = length.size;
                    case Sector sector ->
                        contents.computeIfAbsent(sector.file, file -> file.durable.copy())
                                .sectors
                                .put(sector.index, sector.bytes);
                }
            }
        }
        final MemoryDisk next = new MemoryDisk();
        next.directories.addAll(directories);
        survivors.forEach((path, old) -> {
            final Inode file = new Inode();
            file.durable = contents.getOrDefault(old, old.durable).copy();
            file.durable
                    .sectors
                    .tailMap(Math.ceilDiv(file.durable.size, SECTOR_BYTES))
                    .clear();
            file.cached = file.durable.copy();
            next.names.put(path, file);
            next.durableNames.put(path, file);
        });
        return next;
    }

    /** Closes all files, as the end of a process does. */
    void killProcess() throws IOException {
        for (final MemoryChannel channel : List.copyOf(channels)) {
            channel.close();
        }
    }

    /** Includes the deleted files that are still open. */
    synchronized long usedBytes() {
        return Stream.concat(names.values().stream(), channels.stream().map(channel -> channel.file))
                .distinct()
                .mapToLong(file -> (long) file.cached.sectors.size() * SECTOR_BYTES)
                .sum();
    }

    synchronized void name(final String path, final @Nullable Inode file) {
        names.compute(path, (_, _) -> file);
        unflushed.add(new Name(path, file));
    }

    synchronized int read(final Inode file, final long position, final ByteBuffer target) {
        final int count = Math.clamp(file.cached.size - position, 0, target.remaining());
        for (long at = position; at < position + count; ) {
            final int start = (int) (at % SECTOR_BYTES);
            final int length = (int) Math.min(SECTOR_BYTES - start, position + count - at);
            target.put(file.cached.sectors.getOrDefault(at / SECTOR_BYTES, ZEROS), start, length);
            at += length;
        }
        return position >= file.cached.size ? -1 : count;
    }

    synchronized void write(final Inode file, final long position, final ByteBuffer source) throws IOException {
        long freeBytes = capacityBytes - usedBytes();
        long at = position;
        try {
            while (source.hasRemaining()) {
                final long index = at / SECTOR_BYTES;
                if (!file.cached.sectors.containsKey(index) && (freeBytes -= SECTOR_BYTES) < 0) {
                    throw new IOException("No space left on device");
                }
                final byte[] old = file.cached.sectors.getOrDefault(index, ZEROS);
                final byte[] bytes = old.clone();
                final int length = (int) Math.min(SECTOR_BYTES - at % SECTOR_BYTES, source.remaining());
                source.get(bytes, (int) (at % SECTOR_BYTES), length);
                file.cached.sectors.put(index, bytes);
                // A sector that stays the same cannot be torn. Leaving it out keeps the subsets few enough to try all.
                if (Arrays.equals(bytes, old)
                        && Arrays.equals(bytes, file.durable.sectors.getOrDefault(index, ZEROS))) {
                    file.durable.sectors.put(index, bytes);
                } else {
                    unflushed.add(new Sector(file, index, bytes));
                }
                at += length;
            }
        } finally {
            if (at > position && at > file.cached.size) {
                resize(file, at);
            }
        }
    }

    synchronized void resize(final Inode file, final long size) {
        file.cached.size = size;
        file.cached.sectors.tailMap(Math.ceilDiv(size, SECTOR_BYTES)).clear();
        unflushed.add(new Length(file, size));
    }

    void flush(final String path, final Inode file) throws IOException {
        final List<Change> changes;
        synchronized (this) {
            changes = List.copyOf(unflushed);
        }
        boolean succeeds = false;
        try {
            hook.before(Call.FLUSH, path);
            succeeds = true;
        } finally {
            endFlush(path, file, changes, succeeds);
        }
    }

    /** A flush covers only the changes that were made before it began. */
    private synchronized void endFlush(
            final String path, final Inode file, final List<Change> changes, final boolean succeeds) {
        final Set<Change> done = Collections.newSetFromMap(new IdentityHashMap<>());
        for (final Change change : changes) {
            if (change instanceof Sector sector && sector.file == file) {
                done.add(change);
                if (succeeds) {
                    file.durable.sectors.put(sector.index, sector.bytes);
                }
            } else if (succeeds && change instanceof Length length && length.file == file) {
                done.add(change);
                file.durable.size = length.size;
            } else if (succeeds
                    && change instanceof Name name
                    && Path.of(path).equals(Path.of(name.path).getParent())) {
                done.add(change);
                durableNames.compute(name.path, (_, _) -> name.file);
            }
        }
        unflushed.removeIf(done::contains);
    }
}
