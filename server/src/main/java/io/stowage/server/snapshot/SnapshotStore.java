package io.stowage.server.snapshot;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.engine.Engine;
import io.stowage.engine.snapshot.SnapshotCheck;
import io.stowage.engine.state.Limits;
import io.stowage.engine.table.TooManyRowsException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Manages the snapshot files in a data directory's {@code snapshots} subdirectory.
 *
 * <pre>
 *   snapshot-0000000000012345678.bin           the state after the entry at that position
 *   snapshot-0000000000012345678.bin-PID.tmp   being written; deleted if its process has died
 *   limits-changed-0000000000012345678         empty; the log before that position was applied with other limits
 *   limits.conf                                the limits of a member's log below feature level 6, if raised since
 *   history/snapshot-0000000000001234567.bin   an older snapshot, for the journal tools only; recovery never reads it
 * </pre>
 *
 * <p>The engine defines the file format: a header, the tables with a hash each, and the state hash. Several processes
 * may publish and read concurrently, because a file appears by an atomic rename and never changes. An instance is not
 * thread-safe.
 */
public final class SnapshotStore {
    private static final String DIRECTORY = "snapshots";
    private static final String HISTORY_DIRECTORY = "history";
    private static final long NO_PROCESS = -1;
    private static final Pattern NAME = Pattern.compile("snapshot-(\\d{19})\\.bin");
    private static final String LIMITS_CHANGED = "limits-changed-";

    private final Path directory;
    private final Path home;

    /** The files that have been verified, which stays true because they never change. */
    private final Set<Path> verified = new HashSet<>();

    /** Creates the store for a data directory, without accessing it. */
    public SnapshotStore(final Path home) {
        this.home = home;
        this.directory = home.resolve(DIRECTORY);
    }

    /**
     * The result of loading a snapshot.
     *
     * @param engine an engine with the snapshot's state, or an empty one; to be closed by the caller.
     * @param warnings one for each newer snapshot that could not be used.
     */
    public record Restored(Engine engine, List<String> warnings) {
        public Restored {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Returns the snapshots for recovery, newest first.
     *
     * @throws SnapshotException if the directory cannot be read.
     */
    public List<SnapshotFile> list() {
        return list(directory);
    }

    /** Returns the history snapshots, newest first. */
    public List<SnapshotFile> listHistory() {
        return list(directory.resolve(HISTORY_DIRECTORY));
    }

    /** Returns the snapshots for recovery and the history snapshots, newest first. */
    public List<SnapshotFile> listWithHistory() {
        // In this order, a file that the server moves meanwhile is listed twice rather than missed.
        final List<SnapshotFile> all = new ArrayList<>(list());
        all.addAll(listHistory());
        all.sort(Comparator.comparingLong(SnapshotFile::position).reversed());
        return all;
    }

    /** Returns the log time of a snapshot. It is empty if the header is damaged, or the file is gone. */
    public OptionalLong timestampMs(final SnapshotFile file) {
        final OptionalLong[] found = {OptionalLong.empty()};
        try {
            read(located(file), (buffer, length) -> {
                found[0] = SnapshotCheck.timestampMs(buffer, 0, length);
                return null;
            });
            return found[0];
        } catch (final IOException unreadable) {
            return OptionalLong.empty();
        }
    }

    /** Returns a listed snapshot, with its path among the history snapshots if a server has moved it there. */
    private SnapshotFile located(final SnapshotFile file) {
        return Files.exists(file.path()) ? file : new SnapshotFile(historyPath(file), file.position(), file.bytes());
    }

    private Path historyPath(final SnapshotFile file) {
        return directory.resolve(HISTORY_DIRECTORY).resolve(file.path().getFileName());
    }

    private static List<SnapshotFile> list(final Path directory) {
        final List<SnapshotFile> found = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                for (final Path file : files) {
                    final Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
                    if (name.matches()) {
                        addIfThere(found, file, Long.parseLong(name.group(1)));
                    }
                }
            } catch (final IOException | UncheckedIOException e) {
                throw new SnapshotException(
                        "the snapshots in " + directory + " cannot be read (" + e + "); check its permissions", e);
            }
        }
        found.sort(Comparator.comparingLong(SnapshotFile::position).reversed());
        return found;
    }

    /** Adds a snapshot to the list, unless a running server has deleted it since the directory was read. */
    private static void addIfThere(final List<SnapshotFile> found, final Path file, final long position)
            throws IOException {
        try {
            found.add(new SnapshotFile(file, position, Files.size(file)));
        } catch (final NoSuchFileException removed) {
            // Deleted meanwhile, so leave it out.
        }
    }

    /** Returns the limits that apply until the log sets any, or {@code otherwise} if they are not recorded here. */
    public Limits initialLimits(final Limits otherwise) {
        return Objects.requireNonNullElse(LimitsFile.read(directory), otherwise);
    }

    public void recordInitialLimits(final Limits limits) {
        LimitsFile.write(directory, limits);
    }

    /** Creates an empty engine for a replay of this directory's journal. */
    public Engine newEngine(final Limits capacity) {
        final Limits initial = initialLimits(capacity).min(capacity);
        return new Engine(capacity).assumeLimits(initial, false);
    }

    /** Returns the position of the newest snapshot, up to which the journal has been flushed, or 0 if there is none. */
    public long newestPosition() {
        final List<SnapshotFile> all = list();
        return all.isEmpty() ? 0 : all.getFirst().position();
    }

    /**
     * Writes a marker that the engine's table size limits change at a log position, at which a snapshot must exist.
     * Recovery then refuses earlier snapshots, because replaying the earlier log with the new limits would give a
     * different state.
     *
     * @throws SnapshotException if the marker cannot be written.
     */
    public void changeLimits(final long position) {
        try {
            Files.createDirectories(directory);
            final Path mark = directory.resolve(String.format(Locale.ROOT, "%s%019d", LIMITS_CHANGED, position));
            if (!Files.exists(mark)) {
                Files.createFile(mark);
                SnapshotWriter.forceParent(mark);
                SnapshotWriter.forceParent(directory);
            }
        } catch (final IOException e) {
            throw new SnapshotException(
                    directory + " cannot be written (" + e + "); check permissions and free space", e);
        }
    }

    /**
     * Returns the log position from which the engine's current table size limits apply, or 0 if they have never
     * changed.
     *
     * @throws SnapshotException if the directory cannot be read.
     */
    public long limitsSince() {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.startsWith(LIMITS_CHANGED))
                    .mapToLong(name -> Long.parseLong(name.substring(LIMITS_CHANGED.length())))
                    .max()
                    .orElse(0);
        } catch (final IOException | UncheckedIOException e) {
            throw new SnapshotException(
                    "the snapshots in " + directory + " cannot be read (" + e + "); check its permissions", e);
        }
    }

    /**
     * Loads the newest valid snapshot, or returns an empty engine at position 0 if there is none.
     *
     * @throws SnapshotException if that snapshot exceeds the table size limits, or there is none from after their last
     *     change, so that a replay would give a different state.
     */
    public Restored restore(final Limits limits) {
        final Restored restored = loadNewest(list(), limits);
        final long since = limitsSince();
        if (restored.engine().position() < since) {
            restored.engine().close();
            throw new SnapshotException("the limits were changed at position " + since
                    + ", and no later snapshot can be loaded; replaying the earlier log with the new limits would"
                    + " give a different state: restore a snapshot from a backup ("
                    + (restored.warnings().isEmpty() ? "none is there" : String.join("; ", restored.warnings())) + ")");
        }
        return restored;
    }

    /**
     * Loads the newest valid snapshot between two log positions, which may be a history snapshot. Returns an empty
     * engine at position 0 if there is none.
     *
     * @throws SnapshotException if that snapshot exceeds the limits.
     */
    public Restored restoreForReplay(final Limits limits, final long minPosition, final long maxPosition) {
        return loadNewest(
                listWithHistory().stream()
                        .filter(file -> file.position() >= minPosition && file.position() <= maxPosition)
                        .toList(),
                limits);
    }

    private Restored loadNewest(final List<SnapshotFile> newestFirst, final Limits limits) {
        final List<String> warnings = new ArrayList<>();
        for (final SnapshotFile file : newestFirst) {
            final Engine engine = newEngine(limits);
            boolean isUsed = false;
            try {
                final String fault = load(file, engine);
                isUsed = fault == null;
                if (isUsed) {
                    return new Restored(engine, warnings);
                }
                // A server may have deleted it since it was listed, which is not damage.
                if (Files.exists(file.path())) {
                    warnings.add(file.path() + " is skipped: " + fault);
                }
            } finally {
                if (!isUsed) {
                    engine.close();
                }
            }
        }
        return new Restored(newEngine(limits), warnings);
    }

    /**
     * Loads a snapshot into an empty engine. Returns a description of the file's fault, or null on success. Throws if
     * it is intact but exceeds the engine's limits.
     */
    private static @Nullable String load(final SnapshotFile file, final Engine engine) {
        try {
            return read(file, (buffer, length) -> {
                try {
                    engine.load(buffer, 0, length);
                } catch (final TooManyRowsException e) {
                    final String fault = SnapshotCheck.fault(buffer, 0, length);
                    if (fault == null) {
                        throw new SnapshotException(file.path() + " cannot be loaded: " + e.getMessage(), e);
                    }
                    return fault;
                }
                return engine.position() == file.position()
                        ? null
                        : "it holds the state at position " + engine.position();
            });
        } catch (final IllegalArgumentException | IOException e) {
            return FileErrors.describe(e);
        }
    }

    /**
     * The result of verifying a snapshot.
     *
     * @param fault what is wrong with it, or null.
     * @param stateHash the hash of its state, or 0 if it has a fault.
     */
    public record Checked(SnapshotFile file, @Nullable String fault, long stateHash) {}

    /**
     * Verifies the full content of all snapshots.
     *
     * @return the results, newest first, omitting files that were deleted meanwhile.
     * @throws SnapshotException if the directory cannot be read.
     */
    public List<Checked> check() {
        final List<Checked> all = new ArrayList<>();
        for (final SnapshotFile file : list()) {
            final long[] hash = {0};
            String fault;
            try {
                fault = read(file, (buffer, length) -> {
                    final String found = SnapshotCheck.fault(buffer, 0, length);
                    hash[0] = found == null ? SnapshotCheck.stateHash(buffer, 0) : 0;
                    return found;
                });
            } catch (final IOException e) {
                fault = FileErrors.describe(e);
            }
            if (fault == null || Files.exists(file.path())) {
                all.add(new Checked(file, fault, hash[0]));
            }
        }
        return all;
    }

    private boolean isGood(final SnapshotFile file) {
        if (verified.contains(file.path())) {
            return true;
        }
        try {
            final boolean isGood = read(file, (buffer, length) -> SnapshotCheck.fault(buffer, 0, length)) == null;
            if (isGood) {
                verified.add(file.path());
            }
            return isGood;
        } catch (final IOException e) {
            return false;
        }
    }

    /** Examines a snapshot's bytes, and returns a description of its fault, or null. */
    private interface Inspector {
        @Nullable
        String inspect(UnsafeBuffer buffer, int length);
    }

    private static @Nullable String read(final SnapshotFile file, final Inspector inspector) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path(), StandardOpenOption.READ)) {
            if (channel.size() > Integer.MAX_VALUE) {
                return "it is longer than a snapshot can be";
            }
            if (channel.size() == 0) {
                return "it is empty";
            }
            final MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            try {
                return inspector.inspect(new UnsafeBuffer(mapped), mapped.capacity());
            } catch (final InternalError e) {
                // The JVM throws this when a mapped page cannot be read.
                throw new IOException("it cannot be read from the disk (" + e.getMessage() + ")", e);
            } finally {
                BufferUtil.free(mapped);
            }
        }
    }

    /**
     * Atomically writes an engine's state as a snapshot of this directory.
     *
     * @param engine an engine that does not change meanwhile; the journal must be flushed up to its position.
     * @throws SnapshotException if the file cannot be written; no partial file remains.
     */
    public SnapshotFile publish(final Engine engine) {
        return publish(engine, file(engine.position()));
    }

    /** Returns the path of the snapshot at a position, which may not exist. */
    public Path file(final long position) {
        return directory.resolve(String.format(Locale.ROOT, "snapshot-%019d.bin", position));
    }

    /** Returns this thread's temporary path for a snapshot whose position is not known yet. */
    Path unfinished() {
        final long thread = Thread.currentThread().threadId();
        return SnapshotWriter.unfinished(directory.resolve("snapshot.bin." + thread));
    }

    /**
     * Atomically writes an engine's state to the given file, replacing any existing one.
     *
     * @throws SnapshotException if the file cannot be written; no partial file remains.
     */
    public static SnapshotFile publish(final Engine engine, final Path target) {
        try {
            Files.createDirectories(target.toAbsolutePath().getParent());
            return new SnapshotFile(target, engine.position(), SnapshotWriter.write(engine, target));
        } catch (final IOException e) {
            throw new SnapshotException(
                    "the snapshot " + target + " cannot be written (" + e + "); check free space and permissions", e);
        }
    }

    /**
     * Keeps the given number of newest valid snapshots, and deletes older ones and the temporary files of dead
     * processes. Each file is verified once. A damaged one does not count, but stays for inspection if it is newer than
     * the oldest one kept.
     *
     * @return the position of the oldest snapshot kept, before which the journal is not needed; 0 if there are fewer
     *     valid snapshots than requested.
     * @throws SnapshotException if a file cannot be deleted.
     */
    public long prune(final int keep) {
        return prune(keep, _ -> false);
    }

    /**
     * Like {@link #prune(int)}, but turns an older snapshot into a history snapshot if it is valid and wanted.
     *
     * @param isWanted asked for each older snapshot, oldest first.
     */
    long prune(final int keep, final Predicate<SnapshotFile> isWanted) {
        long oldest = 0;
        int left = keep;
        final List<SnapshotFile> surplus = new ArrayList<>();
        for (final SnapshotFile file : list()) {
            if (left == 0) {
                surplus.addFirst(file);
            } else if (isGood(file) && --left == 0) {
                oldest = file.position();
            }
        }
        try {
            for (final SnapshotFile file : surplus) {
                if (!(isWanted.test(file) && isGood(file) && moveToHistory(file))) {
                    Files.deleteIfExists(file.path());
                }
                verified.remove(file.path());
            }
            deleteUnfinished(ProcessHandle.current().pid());
        } catch (final IOException e) {
            throw new SnapshotException("old snapshots in " + directory + " cannot be deleted (" + e + ")", e);
        }
        return oldest;
    }

    /** Returns false if the move fails, as on a full disk. Retention must not stop for the sake of history. */
    private boolean moveToHistory(final SnapshotFile file) {
        try {
            Files.createDirectories(directory.resolve(HISTORY_DIRECTORY));
            Files.move(file.path(), historyPath(file), StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    /** Deletes a history snapshot. It cannot delete a snapshot for recovery, whichever file is passed. */
    void deleteFromHistory(final SnapshotFile file) {
        try {
            Files.deleteIfExists(historyPath(file));
        } catch (final IOException e) {
            throw new SnapshotException(historyPath(file) + " cannot be deleted (" + e + ")", e);
        }
    }

    /**
     * Moves all snapshots after a position into a sibling directory, so that they are no longer used.
     *
     * @return that directory, or null if there were no such snapshots.
     * @throws SnapshotException if one cannot be moved.
     */
    public @Nullable Path setAsideBeyond(final long position) {
        return setAsideBeyond(position, listWithHistory());
    }

    /** Like {@link #setAsideBeyond(long)}, for the history snapshots only. */
    public @Nullable Path setHistoryAsideBeyond(final long position) {
        return setAsideBeyond(position, listHistory());
    }

    private @Nullable Path setAsideBeyond(final long position, final List<SnapshotFile> files) {
        Path aside = null;
        try {
            for (final SnapshotFile file : files) {
                if (file.position() > position) {
                    aside = Files.createDirectories(home.resolve(DIRECTORY + ".beyond-" + position));
                    Files.move(
                            file.path(),
                            aside.resolve(String.valueOf(file.path().getFileName())),
                            StandardCopyOption.REPLACE_EXISTING);
                    verified.remove(file.path());
                }
            }
        } catch (final IOException e) {
            throw new SnapshotException(
                    "snapshots in " + directory + " cannot be set aside (" + e + "); check its permissions", e);
        }
        return aside;
    }

    /**
     * Deletes the temporary files of dead processes. Call at startup, before taking any snapshot: a file with this
     * process's ID is also deleted, because PIDs repeat, especially in containers.
     *
     * @throws SnapshotException if a file cannot be deleted.
     */
    public void deleteUnfinished() {
        try {
            deleteUnfinished(NO_PROCESS);
        } catch (final IOException e) {
            throw new SnapshotException(
                    "unfinished snapshots in " + directory + " cannot be deleted (" + e + "); check its permissions",
                    e);
        }
    }

    private void deleteUnfinished(final long ownPid) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SnapshotWriter.UNFINISHED)) {
            for (final Path file : files) {
                final String name = String.valueOf(file.getFileName());
                final String pid =
                        name.substring(name.lastIndexOf('-') + 1, name.length() - SnapshotWriter.UNFINISHED.length());
                if (!isAlive(pid, ownPid)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private static boolean isAlive(final String name, final long ownPid) {
        try {
            final long pid = Long.parseLong(name);
            if (pid == ProcessHandle.current().pid()) {
                return pid == ownPid;
            }
            return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
        } catch (final NumberFormatException notOurs) {
            return true;
        }
    }

    @Override
    public String toString() {
        return "snapshots of " + home;
    }
}
