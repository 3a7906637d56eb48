package io.stowage.probe;

import io.stowage.probe.SpaceLimit.Kind;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the limits below a ZFS dataset. Its free space is that of its pool, lowered by quotas and raised by reservations.
 * Only the {@code zfs} command shows these parts.
 */
final class ZfsPool {
    private static final Set<String> TYPES = Set.of("zfs", "fuse.zfs");
    private static final Pattern DATASET = Pattern.compile("[A-Za-z][\\w.: -]*(/[\\w.: -]+)*");
    private static final String PROPERTIES = "available,used,quota,reservation,usedbyrefreservation";

    /** Shorter than the time after which a disk that is checked for the first time counts as hung. */
    private static final long COMMAND_LIMIT_SECONDS = 3;

    private ZfsPool() {}

    static boolean isDataset(final FileSystemReport mount) {
        return TYPES.contains(mount.type()) && DATASET.matcher(mount.device()).matches();
    }

    /** Returns the dataset's own limit with its reservation, followed by those of its ancestors and its pool. */
    static List<SpaceLimit> limits(final String dataset, final SpaceLimit own) {
        return limits(dataset, own, properties(lineage(dataset)).orElse(""));
    }

    /** The same, from the output of {@code zfs get}. If that is incomplete, the pool's figure is only what the dataset sees. */
    static List<SpaceLimit> limits(final String dataset, final SpaceLimit own, final String output) {
        final Map<String, Long> values = parse(output);
        final List<String> lineage = lineage(dataset);
        final String pool = lineage.getLast();
        if (!lineage.stream().allMatch(name -> values.containsKey(name + "\tavailable"))) {
            return List.of(own, new SpaceLimit("ZFS pool " + pool, Kind.VISIBLE, own.bytes()));
        }
        final List<SpaceLimit> limits = new ArrayList<>();
        limits.add(own.withReservedBytes(values.getOrDefault(dataset + "\tusedbyrefreservation", 0L)));
        for (final String name : lineage.subList(0, lineage.size() - 1)) {
            final long usedBytes = values.getOrDefault(name + "\tused", 0L);
            final long quotaBytes = values.getOrDefault(name + "\tquota", 0L);
            final long reservedBytes = Math.max(0, values.getOrDefault(name + "\treservation", 0L) - usedBytes);
            if (quotaBytes > 0 || reservedBytes > 0) {
                final long leftBytes = quotaBytes > 0 ? Math.max(0, quotaBytes - usedBytes) : Long.MAX_VALUE;
                limits.add(
                        new SpaceLimit("ZFS dataset " + name, Kind.FREE, leftBytes).withReservedBytes(reservedBytes));
            }
        }
        // A refquota on the root dataset hides free space that the dataset can still see.
        final long freeBytes = Math.max(
                values.getOrDefault(pool + "\tavailable", 0L)
                        - values.getOrDefault(pool + "\tusedbyrefreservation", 0L),
                own.bytes()
                        - limits.stream().mapToLong(SpaceLimit::reservedBytes).sum());
        limits.add(new SpaceLimit("ZFS pool " + pool, Kind.FREE, Math.max(0, freeBytes)));
        return List.copyOf(limits);
    }

    /** Returns a dataset and its ancestors, with the pool's root dataset last. */
    private static List<String> lineage(final String dataset) {
        final List<String> names = new ArrayList<>();
        for (int end = dataset.length(); end > 0; end = dataset.lastIndexOf('/', end - 1)) {
            names.add(dataset.substring(0, end));
        }
        return names;
    }

    /** Returns the numeric values, by dataset and property with a tab between them. */
    private static Map<String, Long> parse(final String output) {
        final Map<String, Long> values = new HashMap<>();
        output.lines().filter(line -> line.matches(".*\t\\d{1,18}")).forEach(line -> {
            final int tab = line.lastIndexOf('\t');
            values.put(line.substring(0, tab), Long.parseLong(line.substring(tab + 1)));
        });
        return values;
    }

    private static Optional<String> properties(final List<String> datasets) {
        final Optional<Path> program = program();
        if (program.isEmpty()) {
            return Optional.empty();
        }
        final List<String> command = new ArrayList<>(
                List.of(program.get().toString(), "get", "-Hp", "-o", "name,property,value", PROPERTIES));
        command.addAll(datasets);
        try {
            final Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream output = process.getInputStream()) {
                // The few lines fit in the pipe, so the command ends before they are read.
                return process.waitFor(COMMAND_LIMIT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0
                        ? Optional.of(new String(output.readAllBytes(), StandardCharsets.UTF_8))
                        : Optional.empty();
            } finally {
                process.destroyForcibly();
            }
        } catch (final IOException cannotStart) {
            return Optional.empty();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** The path of a service or an ordinary user often lacks the directories in which {@code zfs} is installed. */
    private static Optional<Path> program() {
        final String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.concat(
                        Stream.of(path.split(File.pathSeparator)), Stream.of("/usr/sbin", "/sbin", "/usr/local/sbin"))
                .map(directory -> Path.of(directory, "zfs"))
                .filter(file -> file.isAbsolute() && Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
