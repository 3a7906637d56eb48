package io.stowage.testkit;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A temporary directory that can fail, stall and lose power. It sees the I/O that goes through {@link #root}. Files that are
 * mapped or opened by name keep the content that they had at the power cut. Thread-safe.
 *
 * <p>Flushing a file makes its content and its current name durable, as on ext4. Any other rename or deletion needs a
 * flush of its directory. Creating a directory is always durable.
 */
final class Drive implements AutoCloseable {
    private final Path directory;
    private final Path root;

    /** The durable content of each file with unflushed writes; empty if it was never flushed. */
    private final Map<Path, Optional<byte[]>> beforeWrite = new HashMap<>();

    /** The durable content under each name with an unflushed rename or deletion; empty if there was no file. */
    private final Map<Path, Optional<byte[]>> beforeRename = new HashMap<>();

    /** The files that were opened for writing here, but not written. Any new content came from I/O by name. */
    private final Set<Path> onlyOpened = new HashSet<>();

    private final Set<Path> untracked = new HashSet<>();
    private final Set<Path> offline = new HashSet<>();

    /** For a directory, gives the content that a power cut leaves in a file, from its flushed and its current content. */
    private final Map<Path, BinaryOperator<byte[]>> tears = new HashMap<>();

    /** The current name of each open file; empty once it is deleted. */
    private final Map<FileChannel, Optional<Path>> channels = new HashMap<>();

    /** The files that survive the power cut, or null while there is power. */
    private @Nullable Map<Path, byte[]> image;

    private int changesUntilFault = -1;
    private Fault fault = Fault.ERROR;

    /** The thread that must neither do I/O nor wait for the held one, and whether it has. */
    private @Nullable Thread watchedCaller;

    private boolean hasCallerWaited;
    private Duration maxHold = Duration.ZERO;
    private boolean isHolding;

    private enum Fault {
        ERROR,
        POWER_CUT,
        HOLD
    }

    /** An operation on the real file system. */
    interface Operation<T> {
        T run() throws IOException;
    }

    Drive() {
        try {
            directory = Files.createTempDirectory("stowage-test").toRealPath();
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        root = new DriveProvider(this).wrap(directory);
    }

    /** Creates a directory if it is absent, and returns it. */
    Path directory(final String name) {
        try {
            Files.createDirectories(directory.resolve(name));
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return root.resolve(name);
    }

    // Faults

    synchronized void setOnline(final Path subdirectory, final boolean isOnline) {
        if (isOnline) {
            offline.remove(DrivePath.key(subdirectory));
        } else {
            offline.add(DrivePath.key(subdirectory));
        }
    }

    /** Lets a power cut keep a part of the unflushed writes to the existing files of a directory. */
    synchronized void tearWrites(final Path subdirectory, final BinaryOperator<byte[]> tear) {
        tears.put(DrivePath.key(subdirectory), tear);
    }

    /** Lets that many writes, flushes, renames and deletions succeed, and cuts the power before the next. */
    synchronized void cutPowerAfter(final int changes) {
        changesUntilFault = changes;
        fault = Fault.POWER_CUT;
    }

    /** Like {@link #cutPowerAfter}, but only that one operation fails. */
    synchronized void failAfter(final int changes) {
        changesUntilFault = changes;
        fault = Fault.ERROR;
    }

    /**
     * Like {@link #cutPowerAfter}, but the operation waits for {@link #release} or a power cut. Also starts to watch the
     * calling thread, which counts as waiting if it does I/O, or does not end the hold within the time limit.
     */
    synchronized void holdAfter(final int changes, final Duration limit) {
        changesUntilFault = changes;
        fault = Fault.HOLD;
        maxHold = limit;
        watchedCaller = Thread.currentThread();
        hasCallerWaited = false;
    }

    synchronized boolean isHolding() {
        return isHolding;
    }

    /** Returns whether the caller of {@link #holdAfter} has waited for storage. */
    synchronized boolean stopWatchingCaller() {
        watchedCaller = null;
        return hasCallerWaited;
    }

    /** Withdraws the scheduled fault, and lets a held operation continue. */
    synchronized void release() {
        changesUntilFault = -1;
        isHolding = false;
        notifyAll();
    }

    private synchronized void hold() throws InterruptedIOException {
        isHolding = !Thread.currentThread().equals(watchedCaller);
        final long endNs = System.nanoTime() + maxHold.toNanos();
        try {
            while (isHolding && endNs - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
            }
            hasCallerWaited |= isHolding;
        } catch (final InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            isHolding = false;
        }
    }

    /** Withdraws the scheduled fault, and returns false if it has already happened. */
    synchronized boolean cancelFault() {
        final boolean wasPending = changesUntilFault >= 0;
        changesUntilFault = -1;
        return wasPending;
    }

    synchronized boolean hasPower() {
        return image == null;
    }

    private synchronized Map<Path, byte[]> cutPower() throws IOException {
        if (image == null) {
            release();
            image = tear(durableFiles(directory));
        }
        return image;
    }

    private Map<Path, byte[]> tear(final Map<Path, byte[]> durable) throws IOException {
        // Sorted, so that a seed gives the same run in every directory.
        for (final Path file : new TreeSet<>(beforeWrite.keySet())) {
            final Path name = directory.relativize(file);
            final BinaryOperator<byte[]> tear = tears.get(directory.resolve(name.getName(0)));
            if (tear != null && !beforeRename.containsKey(file)) {
                content(file)
                        .ifPresent(written ->
                                durable.computeIfPresent(name, (_, flushed) -> tear.apply(flushed, written)));
            }
        }
        return durable;
    }

    private Map<Path, byte[]> durableFiles(final Path parent) throws IOException {
        final Map<Path, byte[]> durable = new HashMap<>();
        final Set<Path> names = new HashSet<>(files(parent));
        beforeRename.keySet().stream().filter(name -> name.startsWith(parent)).forEach(names::add);
        for (final Path file : names) {
            (beforeRename.containsKey(file) ? beforeRename.get(file) : flushedContent(file))
                    .ifPresent(bytes -> durable.put(parent.relativize(file), bytes));
        }
        return durable;
    }

    /** Returns the files that a power cut would leave in a directory, by their relative paths. */
    synchronized Map<Path, byte[]> backUp(final Path subdirectory) {
        try {
            return durableFiles(DrivePath.key(subdirectory));
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Replaces the files of a directory that has not been used since the last power cut. */
    synchronized void replace(final Path subdirectory, final Map<Path, byte[]> backup) {
        final Path parent = DrivePath.key(subdirectory);
        try {
            // New files, so that a leaked descriptor or mapping cannot change them.
            for (final Path file : files(parent)) {
                Files.delete(file);
            }
            for (final Map.Entry<Path, byte[]> entry : backup.entrySet()) {
                final Path file = parent.resolve(entry.getKey());
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.write(file, entry.getValue());
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Cuts the power unless it is off, closes the process, and restores the files that were durable at the cut. */
    void powerCycle(final Object process) {
        try {
            final Map<Path, byte[]> survivors = cutPower();
            // Without the lock, because the process may wait for its threads.
            closeQuietly(process);
            restore(survivors);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Releases the threads and locks of an object that is expected to fail, if it can be closed. */
    static void closeQuietly(final @Nullable Object process) {
        if (process instanceof AutoCloseable closeable) {
            CloseHelper.quietClose(closeable);
        }
    }

    private synchronized void restore(final Map<Path, byte[]> survivors) {
        closeChannels();
        replace(root, survivors);
        beforeWrite.clear();
        beforeRename.clear();
        untracked.clear();
        onlyOpened.clear();
        image = null;
    }

    // I/O

    /** Returns the real path, or throws if its disk is offline or has no power. */
    synchronized Path access(final Path path) throws IOException {
        hasCallerWaited |= Thread.currentThread().equals(watchedCaller);
        final Path file = DrivePath.key(path);
        if (image != null || offline.stream().anyMatch(file::startsWith)) {
            throw new FileSystemException(
                    file.toString(), null, image != null ? "the power is cut" : "the disk is offline");
        }
        return file;
    }

    private Path change(final Path path) throws IOException {
        if (changesUntilFault >= 0 && changesUntilFault-- == 0) {
            switch (fault) {
                case ERROR -> throw new FileSystemException(path.toString(), null, "injected I/O error");
                case POWER_CUT -> cutPower();
                case HOLD -> hold();
            }
        }
        return access(path);
    }

    /** Returns the real path of a file that is about to be written. */
    synchronized Path prepareWrite(final Path path) throws IOException {
        final Path file = change(path);
        onlyOpened.remove(file);
        if (!beforeWrite.containsKey(file) && !untracked.contains(file)) {
            beforeWrite.put(file, content(file));
        }
        return file;
    }

    synchronized FileChannel open(
            final Path path, final Set<? extends OpenOption> options, final FileAttribute<?>... attributes)
            throws IOException {
        final boolean writes =
                options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND);
        final Path file = access(path);
        if (writes) {
            final boolean isUnwritten = !beforeWrite.containsKey(file) || onlyOpened.contains(file);
            prepareWrite(file);
            if (isUnwritten) {
                onlyOpened.add(file);
            }
        }
        final Set<OpenOption> buffered = new HashSet<>(options);
        final boolean isSynchronous = buffered.removeAll(Set.of(StandardOpenOption.SYNC, StandardOpenOption.DSYNC));
        final FileChannel channel = FileChannel.open(file, buffered, attributes);
        channels.put(channel, Optional.of(file));
        return new DriveChannel(this, channel, isSynchronous);
    }

    synchronized <T> T read(final FileChannel channel, final Operation<T> operation) throws IOException {
        access(nameOf(channel).orElse(directory));
        return operation.run();
    }

    synchronized <T> T write(final FileChannel channel, final Operation<T> operation) throws IOException {
        final Optional<Path> name = nameOf(channel);
        if (name.isPresent()) {
            prepareWrite(name.get());
        }
        return operation.run();
    }

    synchronized void flush(final FileChannel channel) throws IOException {
        final Optional<Path> name = nameOf(channel);
        if (name.isPresent()) {
            final Path file = change(name.get());
            beforeWrite.remove(file);
            beforeRename.keySet().removeIf(each -> file.equals(each) || file.equals(each.getParent()));
        }
    }

    /** Makes every change durable, as the operating system does in time. */
    synchronized void flushAll() {
        beforeWrite.clear();
        beforeRename.clear();
    }

    /** Treats all writes to a file as durable, because its flushes cannot be observed. */
    synchronized void untrack(final Path file) {
        untracked.add(file);
        beforeWrite.remove(file);
        beforeRename.remove(file);
    }

    synchronized Optional<Path> nameOf(final FileChannel channel) throws IOException {
        if (!channels.containsKey(channel)) {
            throw new ClosedChannelException();
        }
        return channels.get(channel);
    }

    synchronized void release(final FileChannel channel) throws IOException {
        channels.remove(channel);
        channel.close();
    }

    synchronized void delete(final Path path) throws IOException {
        final Path file = change(path);
        final Optional<byte[]> before = flushedContent(file);
        Files.delete(file);
        unlink(file, before);
    }

    synchronized void move(final Path source, final Path target, final CopyOption... options) throws IOException {
        final Path from = change(source);
        final Path to = access(target);
        final Optional<byte[]> moved = flushedContent(from);
        final Optional<byte[]> replaced = flushedContent(to);
        Files.move(from, to, options);
        if (from.equals(to)) {
            return;
        }
        unlink(to, replaced);
        // A renamed directory takes its files along.
        final UnaryOperator<Path> rename = name -> name.startsWith(from) ? to.resolve(from.relativize(name)) : name;
        channels.replaceAll((_, name) -> name.map(rename));
        for (final Path name : List.copyOf(beforeWrite.keySet())) {
            if (name.startsWith(from)) {
                beforeWrite.put(
                        rename.apply(name),
                        Objects.requireNonNull(beforeWrite.remove(name)).or(() -> Optional.of(new byte[0])));
            }
        }
        untracked.addAll(untracked.stream().map(rename).toList());
        unlink(from, moved);
    }

    private void unlink(final Path file, final Optional<byte[]> before) {
        beforeRename.putIfAbsent(file, before);
        beforeWrite.remove(file);
        untracked.remove(file);
        onlyOpened.remove(file);
        channels.replaceAll((_, name) -> name.filter(each -> !each.equals(file)));
    }

    private Optional<byte[]> flushedContent(final Path file) throws IOException {
        final boolean isWrittenByName =
                onlyOpened.contains(file) && file.toFile().length() > 0;
        return beforeWrite.containsKey(file) && !isWrittenByName ? beforeWrite.get(file) : content(file);
    }

    private static Optional<byte[]> content(final Path file) throws IOException {
        try {
            return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        } catch (final NoSuchFileException _) {
            return Optional.empty();
        }
    }

    private static List<Path> files(final Path parent) throws IOException {
        try (Stream<Path> paths = Files.walk(parent)) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }

    /** Closes the open files below a directory, as the end of their process does. */
    synchronized void closeFilesIn(final Path subdirectory) {
        final Path parent = DrivePath.key(subdirectory);
        final List<FileChannel> open = channels.keySet().stream()
                .filter(channel -> channels.getOrDefault(channel, Optional.empty())
                        .filter(name -> name.startsWith(parent))
                        .isPresent())
                .toList();
        CloseHelper.closeAll(open);
        open.forEach(channels::remove);
    }

    private void closeChannels() {
        CloseHelper.closeAll(channels.keySet());
        channels.clear();
    }

    @Override
    public synchronized void close() {
        closeChannels();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (final Path path : paths.toList().reversed()) {
                Files.deleteIfExists(path);
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
