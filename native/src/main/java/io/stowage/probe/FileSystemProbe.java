package io.stowage.probe;

import io.stowage.probe.linux.Platform;
import io.stowage.probe.linux.StatVfs;
import io.stowage.probe.linux.Statx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Lists the mounted file systems, and finds the one that holds a path. Each is queried with a timeout, because one on a
 * dead server or disk may hang. Reuse one instance, because it tracks which file systems still have a call outstanding.
 * Thread-safe.
 */
public final class FileSystemProbe {
    private final KernelRoots roots;
    private final long answerLimitNs;
    private final BoundedCalls calls = new BoundedCalls();

    /** The result of querying a mount point. It is not usable if it is not a directory or another mount hides it. */
    private record MountStatus(boolean usable, FileSystemSpace space) {}

    /**
     * Creates a probe.
     *
     * @param answerLimitNs the timeout for each file system
     */
    public FileSystemProbe(final KernelRoots roots, final long answerLimitNs) {
        this.roots = roots;
        this.answerLimitNs = answerLimitNs;
    }

    /**
     * Lists each mounted file system once, omitting in-memory and kernel file systems. On platforms other than Linux,
     * it uses the JVM's list.
     *
     * @return the file systems in mount order, or the reason why they cannot be listed
     */
    public Reading<List<FileSystemReport>> mounted() {
        return mounted(new Deadline(Long.MAX_VALUE));
    }

    /**
     * Like {@link #mounted()}, but with an overall deadline. File systems that are reached after it are not queried,
     * and their space is unavailable.
     */
    Reading<List<FileSystemReport>> mounted(final Deadline deadline) {
        return ReadingSource.readingOf(() -> {
            if (!Platform.current().isSupported()) {
                return PortableFileSystems.mounted();
            }
            final MountTable table = MountTable.read(roots.proc());
            final List<FileSystemReport> reports = new ArrayList<>();
            for (final List<MountEntry> mounts : table.realFileSystems()) {
                firstUsable(table, mounts, deadline).ifPresent(reports::add);
            }
            return List.copyOf(reports);
        });
    }

    private Optional<FileSystemReport> firstUsable(
            final MountTable table, final List<MountEntry> mounts, final Deadline deadline) {
        for (final MountEntry mount : mounts) {
            final Reading<MountStatus> status = query(mount, deadline);
            if (status.map(MountStatus::usable).orElse(true)) {
                return Optional.of(report(table, mount, status.map(MountStatus::space)));
            }
        }
        return Optional.empty();
    }

    private Reading<MountStatus> query(final MountEntry mount, final Deadline deadline) {
        final Path mountPoint = Path.of(mount.mountPoint());
        return calls.call("statvfs " + mountPoint, deadline.limitNs(answerLimitNs), () -> {
            final Statx.Place place = Statx.placeOf(mountPoint);
            final boolean hidden = place.mountId().orElse(mount.id()) != mount.id();
            return new MountStatus(place.directory() && !hidden, FileSystemSpace.of(StatVfs.of(mountPoint)));
        });
    }

    /**
     * Finds the file system that holds a path, even if it is a pseudo file system.
     *
     * @param path an existing file or directory
     * @return the file system, or the reason why it cannot be found
     */
    public Reading<FileSystemReport> of(final Path path) {
        return of(path, answerLimitNs);
    }

    /** Like {@link #of(Path)}, but without a timeout, for callers that cannot proceed without the result. */
    public Reading<FileSystemReport> await(final Path path) {
        return of(path, Long.MAX_VALUE);
    }

    private Reading<FileSystemReport> of(final Path path, final long limitNs) {
        return calls.call("file system of " + path, limitNs, () -> read(path));
    }

    /** Like {@link #of(Path)}, but on the calling thread, which blocks if the file system hangs. */
    public FileSystemReport read(final Path path) throws IOException {
        if (!Platform.current().isSupported()) {
            return PortableFileSystems.of(path);
        }
        // The path comes first, because reaching it can trigger an automount.
        final Statx.Place place = Statx.placeOf(path);
        return read(path, place, MountTable.read(roots.proc()));
    }

    /** Like {@link #read(Path)}, with a mount table that was already read. */
    FileSystemReport read(final Path path, final MountTable table) throws IOException {
        return read(path, Statx.placeOf(path), table);
    }

    private FileSystemReport read(final Path path, final Statx.Place place, final MountTable table) throws IOException {
        final MountEntry mount = table.mountOf(place.mountId(), path.toRealPath())
                .orElseThrow(() -> new IOException(
                        path + ": its mount is not in " + roots.proc().resolve("self/mountinfo")));
        return report(table, mount, Reading.measured(space(path)));
    }

    /** Measures only the space of a path's file system, on the calling thread. */
    public FileSystemSpace space(final Path path) throws IOException {
        return Platform.current().isSupported()
                ? FileSystemSpace.of(StatVfs.of(path))
                : PortableFileSystems.of(path)
                        .space()
                        .toOptional()
                        .orElseThrow(() -> new IOException(path + " cannot be measured"));
    }

    /** Returns the ID of the innermost mount above an absolute path, or 0 if unknown. Accesses no disk, and so follows no link. */
    public long mountIdAbove(final Path path) {
        try {
            return MountTable.read(roots.proc())
                    .mountOf(OptionalLong.empty(), path)
                    .map(MountEntry::id)
                    .orElse(0L);
        } catch (final IOException unknown) {
            return 0;
        }
    }

    /** Returns whether a file system is read-only for every process, and not just through one mount. */
    public boolean isReadOnlyEverywhere(final FileSystemReport report) throws IOException {
        return report.readOnly()
                && (!Platform.current().isSupported()
                        || KernelText.contentOf(roots.proc().resolve("self/mountinfo"))
                                .lines()
                                .filter(line -> line.contains(' ' + report.deviceNumber() + " /"))
                                .anyMatch(line -> MountEntry.hasReadOnly(line.substring(line.lastIndexOf(' ') + 1))));
    }

    /**
     * Runs a caller-supplied file system operation on another thread, and waits at most this probe's timeout.
     *
     * @param subject describes the call, as in "identity of /mnt/data"; a call is refused while another with the same
     *     subject is running
     * @param question the call, which may hang
     * @return the result, or the reason why there is none
     */
    public <T> Reading<T> ask(final String subject, final Supplier<T> question) {
        return calls.call(subject, answerLimitNs, question::get);
    }

    /** Like {@link #ask}, but returns at once, so that several operations share one timeout. The supplier waits for the result. */
    public <T> Supplier<Reading<T>> begin(final String subject, final Supplier<T> question) {
        return calls.begin(subject, answerLimitNs, question::get);
    }

    private static FileSystemReport report(
            final MountTable table, final MountEntry mount, final Reading<FileSystemSpace> space) {
        return new FileSystemReport(
                Path.of(mount.mountPoint()),
                mount.source(),
                mount.deviceNumber(),
                mount.type(),
                table.kindOf(mount),
                mount.readOnly(),
                space);
    }
}
