package io.stowage.agent;

import static io.stowage.probe.SpaceProbe.keyOf;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.probe.FileStatus;
import io.stowage.probe.FileSystemKind;
import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.FileSystemSpace;
import io.stowage.probe.Reading;
import io.stowage.probe.linux.Statx.Inode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the directories and ports of this node's chunks. A new chunk goes to the file system on which its share of
 * free space would be largest. The data directory's file system is always a candidate; others must be local and
 * writable.
 */
final class SitePlanner {
    private static final Logger LOGGER = LoggerFactory.getLogger(SitePlanner.class);

    /** Smaller file systems (boot partitions and the like) are left alone. */
    private static final long MIN_AVAILABLE_BYTES = 4L << 30;

    /** Not for chunks. systemd gives the agent private temporary directories, and deletes them when it stops. */
    private static final List<Path> SYSTEM_DIRECTORIES =
            List.of(Path.of("/boot"), Path.of("/tmp"), Path.of("/var/tmp"));

    private static final int PORT_MAX = 65_535;

    private final FileSystemProbe probe;
    private final Path dataDirectory;

    SitePlanner(final FileSystemProbe probe, final Path dataDirectory) {
        this.probe = probe;
        this.dataDirectory = dataDirectory;
    }

    /** A file system that may hold chunks, and the parent directory for them. */
    private record Candidate(String identity, Path parentDirectory, long availableBytes) {}

    /**
     * Returns a chunk configuration for each directory. A disk with an identity file remains
     * that chunk wherever it is mounted, and gets a new port if it comes from another node. Otherwise, a known
     * directory keeps its port and capacity even if its disk is absent.
     */
    List<ChunkSite> named(final List<Path> directories, final AgentState before, final int firstPort) {
        final List<Path> paths = directories.stream()
                .map(directory -> directory.toAbsolutePath().normalize())
                .distinct()
                .toList();
        final Map<Path, Found> found = identities(paths);
        found.entrySet().removeIf(entry -> entry.getValue().isBeneathDiskOf(at(entry.getKey(), before.sites())));
        final Map<Path, ChunkSite> identified = identified(originals(found, before), before, firstPort);
        final Set<Integer> here =
                identified.values().stream().map(ChunkSite::port).collect(Collectors.toSet());
        final Set<Integer> taken = before.takenPorts();
        taken.addAll(here);
        found.values().stream()
                .map(Found::identity)
                .filter(identity -> identity.ip().equals(before.dataIp()))
                .forEach(identity -> taken.add(identity.port()));
        // When mounts shift, the chunk of the missing disk takes the path that was left empty, and is reported from
        // there.
        final Deque<ChunkSite> displaced = before.sites().stream()
                .filter(site ->
                        site.chunk() != 0 && identified.containsKey(site.directory()) && !here.contains(site.port()))
                .collect(Collectors.toCollection(ArrayDeque::new));
        final List<ChunkSite> sites = new ArrayList<>();
        for (final Path path : paths) {
            final ChunkSite known = identified.getOrDefault(path, at(path, before.sites()));
            if (known != null && (identified.containsKey(path) || !here.contains(known.port()))) {
                sites.add(known);
            } else if (known != null && !displaced.isEmpty()) {
                final ChunkSite gone = displaced.remove();
                sites.add(new ChunkSite(gone.port(), path, gone.capacityBytes(), gone.chunk(), known.mountPoint()));
            } else {
                final int port = nextPort(taken, firstPort, 0);
                sites.add(new ChunkSite(port, path, 0, 0, known == null ? "" : known.mountPoint()));
                taken.add(port);
            }
        }
        return sites;
    }

    /** Returns the chunk configuration for each identity file. */
    private static Map<Path, ChunkSite> identified(
            final Map<Path, ChunkIdentity> identities, final AgentState before, final int firstPort) {
        final Map<Path, ChunkSite> identified = new HashMap<>();
        final Set<Integer> ports = new HashSet<>();
        identities.forEach((path, identity) -> {
            final ChunkSite own = existingSite(before, identity, path);
            if (own != null && ports.add(own.port())) {
                identified.put(path, own);
            }
        });
        ports.addAll(before.takenPorts());
        identities.forEach((path, identity) -> {
            if (!identified.containsKey(path)) {
                final int port = nextPort(ports, firstPort, 0);
                ports.add(port);
                identified.put(path, new ChunkSite(port, path, 0, identity.chunk(), ""));
            }
        });
        return identified;
    }

    /** An identity file, and where its directory is. */
    record Found(ChunkIdentity identity, Inode directory, Path realPath, Path mountPoint) {
        /** Returns whether this file shows only because the disk of the directory's own chunk is not mounted over it. */
        boolean isBeneathDiskOf(final @Nullable ChunkSite known) {
            return known != null
                    && known.chunk() != identity.chunk()
                    && realPath.startsWith(known.mountPoint())
                    && !mountPoint.startsWith(known.mountPoint());
        }

        boolean isSameChunk(final Found other) {
            return identity.chunk() == other.identity.chunk()
                    && identity.clusterId().equals(other.identity.clusterId());
        }
    }

    /** Reads the identity files concurrently. Omits those that are absent, unreadable or not read in time. */
    Map<Path, Found> identities(final List<Path> paths) {
        final Map<Path, Supplier<Reading<Optional<Found>>>> reads = new LinkedHashMap<>();
        paths.forEach(path -> reads.put(path, probe.begin("identity at " + path, () -> read(path))));
        final Map<Path, Found> found = new LinkedHashMap<>();
        reads.forEach((path, read) -> read.get().orElse(Optional.empty()).ifPresent(one -> found.put(path, one)));
        return found;
    }

    private static Optional<Found> read(final Path path) {
        try {
            final ChunkIdentity identity = ChunkIdentity.read(path);
            return identity == null
                    ? Optional.empty()
                    : Optional.of(new Found(
                            identity,
                            FileStatus.of(path),
                            path.toRealPath(),
                            ChunkDisks.FILE_SYSTEMS.read(path).mountPoint()));
        } catch (final IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Keeps one path for each chunk: the one where it was served, or else the first path of a single directory. Of two
     * unknown copies it keeps neither, because either may be outdated.
     */
    private static Map<Path, ChunkIdentity> originals(final Map<Path, Found> found, final AgentState before) {
        final Map<Path, ChunkIdentity> originals = new LinkedHashMap<>();
        found.forEach((path, one) -> {
            final Map<Path, Found> twins = new LinkedHashMap<>(found);
            twins.values().removeIf(other -> !other.isSameChunk(one));
            final boolean isOneDirectory =
                    twins.values().stream().allMatch(other -> other.directory().isSameFile(one.directory()));
            final Optional<Path> original = before.sites().stream()
                    .filter(site -> site.chunk() == one.identity().chunk() && twins.containsKey(site.directory()))
                    .map(ChunkSite::directory)
                    .findFirst()
                    .or(() -> twins.keySet().stream().findFirst().filter(_ -> isOneDirectory));
            if (original.equals(Optional.of(path))) {
                originals.put(path, one.identity());
            } else if (!isOneDirectory) {
                LOGGER.warn(
                        "{} is not served: {} all identify as chunk {}; configure only the one with the current data, and reload",
                        path,
                        twins.keySet(),
                        one.identity().chunk());
            }
        });
        return originals;
    }

    /**
     * Returns the configuration of this node's chunk that an identity file names, or null if the disk comes from
     * another node.
     */
    private static @Nullable ChunkSite existingSite(
            final AgentState before, final ChunkIdentity identity, final Path path) {
        final ChunkSite there = at(path, before.sites());
        if (there != null && there.chunk() == identity.chunk()) {
            return there;
        }
        if (!identity.ip().equals(before.dataIp())) {
            return null;
        }
        final long capacityBytes = before.sites().stream()
                .filter(site -> site.port() == identity.port())
                .mapToLong(ChunkSite::capacityBytes)
                .findFirst()
                .orElse(0);
        return new ChunkSite(identity.port(), path, capacityBytes, identity.chunk(), "");
    }

    private static @Nullable ChunkSite at(final Path path, final List<ChunkSite> sites) {
        return sites.stream()
                .filter(site -> site.directory().equals(path))
                .findFirst()
                .orElse(null);
    }

    private boolean create(final Path directory) {
        final Supplier<Boolean> call = () -> directory.toFile().mkdirs() || Files.isDirectory(directory);
        return directory.startsWith(dataDirectory)
                ? call.get()
                : probe.ask("mkdir " + directory, call).orElse(false);
    }

    /**
     * Returns the configurations of the existing chunks, and creates as many new ones, with directories and ports, as
     * are needed to reach {@code wanted}.
     */
    List<ChunkSite> extend(final AgentState before, final int wanted, final int firstPort) {
        final List<ChunkSite> sites = new ArrayList<>(before.sites());
        if (sites.size() >= wanted) {
            return sites;
        }
        final Map<String, Candidate> candidates = candidates();
        final Map<String, Integer> counts = counts(sites);
        final Set<Integer> taken = before.takenPorts();
        int offset = 0;
        while (sites.size() < wanted) {
            final Candidate best = candidates.values().stream()
                    .max(Comparator.comparingLong(candidate ->
                            candidate.availableBytes() / (counts.getOrDefault(candidate.identity(), 0) + 1)))
                    .orElseThrow(() -> new AgentException("no directory for chunks can be created in " + dataDirectory
                            + " or on another disk; specify directories with --chunk-dir"));
            final int port = nextPort(taken, firstPort, offset);
            offset = port - firstPort + 1;
            final Path directory = best.parentDirectory().resolve("chunk-" + port);
            if (create(directory)) {
                sites.add(new ChunkSite(port, directory, 0));
                taken.add(port);
                counts.merge(best.identity(), 1, Integer::sum);
            } else {
                candidates.remove(best.identity());
            }
        }
        return sites;
    }

    private Map<String, Candidate> candidates() {
        final Map<String, Candidate> found = new LinkedHashMap<>();
        add(found, ownFileSystem(), dataDirectory.resolve("chunks"));
        for (final FileSystemReport report : probe.mounted().orElse(List.of())) {
            final boolean isUsable = report.kind() == FileSystemKind.LOCAL
                    && !report.readOnly()
                    && SYSTEM_DIRECTORIES.stream().noneMatch(report.mountPoint()::startsWith)
                    && available(report) >= MIN_AVAILABLE_BYTES;
            if (isUsable
                    && probe.ask("access " + report.mountPoint(), () -> Files.isWritable(report.mountPoint()))
                            .orElse(false)) {
                add(found, report, report.mountPoint().resolve("stowage-chunks"));
            }
        }
        return found;
    }

    /**
     * Probes the data directory's file system without a timeout, since the plan must be saved there anyway. A timeout
     * would put chunks on other disks merely because this one is momentarily slow.
     */
    private FileSystemReport ownFileSystem() {
        return switch (probe.await(dataDirectory)) {
            case Reading.Measured<FileSystemReport>(FileSystemReport own) -> own;
            case Reading.Unavailable<FileSystemReport>(String reason) ->
                throw new AgentException("cannot choose directories for new chunks, because the file system of "
                        + dataDirectory + " could not be read: " + reason
                        + "; try again, or specify directories with --chunk-dir");
        };
    }

    private static void add(
            final Map<String, Candidate> found, final FileSystemReport report, final Path parentDirectory) {
        found.putIfAbsent(keyOf(report), new Candidate(keyOf(report), parentDirectory, available(report)));
    }

    private Map<String, Integer> counts(final List<ChunkSite> sites) {
        final Map<String, Integer> counts = new HashMap<>();
        for (final ChunkSite site : sites) {
            probe.of(site.directory()).toOptional().ifPresent(report -> counts.merge(keyOf(report), 1, Integer::sum));
        }
        return counts;
    }

    private static long available(final FileSystemReport report) {
        final Reading<FileSystemSpace> space = report.space();
        return space.map(FileSystemSpace::availableBytes).orElse(0L);
    }

    /** Returns the first port from {@code firstPort + offset} that is not in {@code taken}. */
    static int nextPort(final Set<Integer> taken, final int firstPort, final int offset) {
        int candidate = offset;
        while (taken.contains(port(firstPort, candidate))) {
            candidate++;
        }
        return port(firstPort, candidate);
    }

    private static int port(final int firstPort, final int offset) {
        if (firstPort < 1 || firstPort + offset > PORT_MAX) {
            throw new AgentException("port " + ((long) firstPort + offset)
                    + " of a chunk is not between 1 and 65535; choose another --first-port");
        }
        return firstPort + offset;
    }
}
