package io.stowage.system.standalone;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Scans a data directory for evidence of what a run exercised: journal rolls, rolls during a snapshot, and torn tails
 * at a block boundary. Each file is counted only by the first scan that finds it.
 */
final class FaultTraces {
    private static final Pattern CUT = Pattern.compile("cycle-\\d+-offset-(\\d+)-\\d+\\.bin");

    private final Path directory;
    private final long blockBytes;
    private final Set<String> known = new HashSet<>();
    private int rolls;
    private int rollsInSnapshot;
    private int cutsAtBlock;

    FaultTraces(final Path directory, final long blockBytes) {
        this.directory = directory;
        this.blockBytes = blockBytes;
    }

    private record Span(FileTime from, FileTime to) {
        boolean contains(final FileTime time) {
            return time.compareTo(from) >= 0 && time.compareTo(to) <= 0;
        }
    }

    /** Resets the counts, counts the files that are new since the last scan, and returns this object. */
    FaultTraces scan() {
        rolls = 0;
        rollsInSnapshot = 0;
        cutsAtBlock = 0;
        final List<Span> snapshots = new ArrayList<>();
        for (final Path file : files("snapshots")) {
            final BasicFileAttributes attributes = attributes(file);
            snapshots.add(new Span(attributes.creationTime(), attributes.lastModifiedTime()));
        }
        for (final Path file : files("journal")) {
            if (known.add(file.toString())) {
                onNew(file, snapshots);
            }
        }
        return this;
    }

    int rolls() {
        return rolls;
    }

    int rollsInSnapshot() {
        return rollsInSnapshot;
    }

    int cutsAtBlock() {
        return cutsAtBlock;
    }

    private void onNew(final Path file, final List<Span> snapshots) {
        final Matcher cut = CUT.matcher(String.valueOf(file.getFileName()));
        if (cut.matches()) {
            cutsAtBlock += isAtBlock(file, Long.parseLong(cut.group(1))) ? 1 : 0;
        } else if (file.toString().endsWith(".cq4") && known.stream().anyMatch(other -> isOlderOfRun(other, file))) {
            rolls++;
            final FileTime rolled = attributes(file).creationTime();
            rollsInSnapshot += snapshots.stream().anyMatch(span -> span.contains(rolled)) ? 1 : 0;
        }
    }

    /**
     * Returns whether the partly written journal tail that recovery saved in {@code file} reaches or crosses a block
     * boundary. {@code offset} is where it began in its journal file.
     */
    private boolean isAtBlock(final Path file, final long offset) {
        return offset / blockBytes != (offset + attributes(file).size()) / blockBytes;
    }

    private static boolean isOlderOfRun(final String other, final Path file) {
        return other.endsWith(".cq4")
                && !other.equals(file.toString())
                && Path.of(other).resolveSibling(file.getFileName()).equals(file);
    }

    private List<Path> files(final String name) {
        final Path root = directory.resolve(name);
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.filter(Files::isRegularFile).sorted().toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BasicFileAttributes attributes(final Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
