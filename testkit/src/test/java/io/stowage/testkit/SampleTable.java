package io.stowage.testkit;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.TableIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table with one text file for each extent. */
final class SampleTable implements ExtentTable {
    private static final String DELETED = "deleted";

    private final NavigableMap<Long, Extent> extents = new TreeMap<>();
    private final Set<Long> deleted = new HashSet<>();
    private final Path directory;
    private final Mistake mistake;
    private final ExtentPolicy policy;
    private final @Nullable Path identityDirectory;
    private @Nullable TableIdentity identity;

    SampleTable(final Path directory, final Mistake mistake, final ExtentPolicy policy) throws IOException {
        this(directory, directory, mistake, policy);
    }

    /** Opens a table, which has no identity if {@code identityDirectory} is null. */
    SampleTable(
            final Path directory,
            final @Nullable Path identityDirectory,
            final Mistake mistake,
            final ExtentPolicy policy)
            throws IOException {
        this.identityDirectory = identityDirectory;
        identity = identityDirectory == null ? null : readIdentity(identityDirectory.resolve("identity"));
        this.directory = directory;
        this.mistake = mistake;
        this.policy = policy;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[0-9]*")) {
            for (final Path file : files) {
                final long id = Long.parseLong(String.valueOf(file.getFileName()));
                final String text = Files.readString(file);
                if (!text.equals(DELETED)) {
                    extents.put(id, parse(id, text));
                } else if (mistake != Mistake.DELETION_FORGOTTEN) {
                    deleted.add(id);
                }
            }
        }
    }

    private static Extent parse(final long id, final String text) {
        final long[] words =
                Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        final List<Segment> segments = Arrays.stream(words)
                .skip(6)
                .mapToObj(chunk -> new Segment((int) Math.abs(chunk), chunk < 0))
                .toList();
        return new Extent(
                id,
                new ExtentKind(
                        (int) words[0], words[1], segments.size(), (int) words[2], (int) words[3], (int) words[4]),
                words[5],
                segments);
    }

    private static TableIdentity readIdentity(final Path file) throws IOException {
        if (!Files.exists(file)) {
            return TableIdentity.UNASSIGNED;
        }
        final String[] words = Files.readString(file).split(" ", -1);
        return new TableIdentity(Integer.parseInt(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
    }

    @Override
    public @Nullable TableIdentity loadTableIdentity() {
        return identity;
    }

    @Override
    public void saveTableIdentity(final TableIdentity next) throws IOException {
        final Path file = Objects.requireNonNull(identityDirectory).resolve("identity");
        final Path written =
                Files.writeString(file.resolveSibling("next"), next.sender() + " " + next.id() + " " + next.version());
        flush(written);
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        if (mistake != Mistake.IDENTITY_NOT_FLUSHED) {
            flush(identityDirectory);
        }
        identity = next;
    }

    long highestId() {
        return Stream.concat(
                        extents.keySet().stream(), mistake == Mistake.ID_REUSED ? Stream.empty() : deleted.stream())
                .reduce(0L, Math::max);
    }

    @Override
    public Collection<Extent> extents() {
        return extents.values();
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return extents.get(id);
    }

    @Override
    public ExtentPolicy policy(final Extent extent) {
        return policy;
    }

    @Override
    public void save(final Extent extent) throws IOException {
        final ExtentKind kind = extent.kind();
        final LongStream chunks = extent.segments().stream()
                .mapToLong(each ->
                        each.isStale() && mistake != Mistake.STALE_MARK_NOT_STORED ? -each.chunk() : each.chunk());
        replace(
                extent.id(),
                LongStream.concat(
                                LongStream.of(
                                        kind.spaceClass(),
                                        kind.segmentBytes(),
                                        kind.dataShards(),
                                        kind.pool(),
                                        kind.priority(),
                                        extent.generation()),
                                chunks)
                        .mapToObj(Long::toString)
                        .collect(Collectors.joining(" ")));
        extents.put(extent.id(), extent);
    }

    @Override
    public void saveTogether(final Collection<Extent> batch) throws IOException {
        switch (mistake) {
            case BATCH_ONLY_IN_MEMORY -> batch.forEach(extent -> extents.put(extent.id(), extent));
            case PARTIAL_BATCH_REPORTED_AS_FAILED -> {
                for (final Extent extent : batch) {
                    save(extent);
                }
            }
            default -> ExtentTable.super.saveTogether(batch);
        }
    }

    @Override
    public void remove(final long id) throws IOException {
        replace(id, DELETED);
        extents.remove(id);
        deleted.add(id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        return mistake == Mistake.ABSENT_MEANS_DELETED || deleted.contains(id);
    }

    private void replace(final long id, final String text) throws IOException {
        final Path next = Files.writeString(directory.resolve("next"), text);
        if (mistake != Mistake.SAVE_NOT_FLUSHED) {
            flush(next);
        }
        Files.move(next, directory.resolve(Long.toString(id)), StandardCopyOption.ATOMIC_MOVE);
        try {
            if (mistake != Mistake.RENAME_NOT_FLUSHED) {
                flush(directory);
            }
        } catch (final IOException uncertain) {
            if (mistake == Mistake.UNCERTAIN_SAVE_REPORTED_AS_FAILED) {
                throw uncertain;
            }
            throw new UncheckedIOException(uncertain);
        }
    }

    static void flush(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
