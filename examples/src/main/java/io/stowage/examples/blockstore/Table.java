package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.Segment;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores volumes and extents in memory, and appends each change to a file as one of the following lines. A real store
 * would use a database.
 *
 * <pre>
 *  volume ID NAME BYTES TYPE
 *  attached VOLUME NODE
 *  deleted VOLUME
 *  extent ID LAYOUT GENERATION CHUNK CHUNK CHUNK     a stale segment's chunk has a minus
 *  removed EXTENT
 * </pre>
 */
final class Table implements ExtentTable {
    private final RandomAccessFile file;
    private final Map<String, Volume> volumes = new TreeMap<>();
    private final Map<Long, ExtentPolicy> policies = new HashMap<>();
    private final Set<Long> deleted = new HashSet<>();
    private final Map<Long, Extent> extents = new HashMap<>();
    private long length;

    Table(final Path path) throws IOException {
        file = new RandomAccessFile(path.toFile(), "rwd");
        final String text = Files.readString(path);
        // Ignore a last line without a newline: a crash cut it off, so its change never took effect.
        length = text.lastIndexOf('\n') + 1L;
        text.substring(0, (int) length).lines().forEach(this::apply);
    }

    Map<String, Volume> volumes() {
        return volumes;
    }

    void add(final Volume volume) throws IOException {
        append("volume " + volume.id() + " " + volume.name() + " " + volume.bytes() + " " + volume.type());
    }

    void attach(final Volume volume, final int node) throws IOException {
        append("attached " + volume.id() + " " + node);
    }

    void delete(final Volume volume) throws IOException {
        append("deleted " + volume.id());
    }

    /**
     * Records an extent's new generation (write version), normally in memory only: after a crash, all current segments
     * still have at least the saved generation. An extent that can change tier is also saved to the file, because each
     * tier change leaves old segments behind, and the keeper never deletes segments that are newer than the table.
     */
    void updateGeneration(final Extent written) throws IOException {
        final ExtentPolicy policy = policy(written);
        if (policy.performance() != null && policy.capacity() != null) {
            save(written);
        }
        extents.put(written.id(), written);
    }

    ExtentPolicy policy(final long volume) {
        return policies.getOrDefault(volume, ExtentPolicy.NONE);
    }

    @Override
    public ExtentPolicy policy(final Extent extent) {
        return policy(Volume.volumeOf(extent.id()));
    }

    @Override
    public Collection<Extent> extents() {
        return List.copyOf(extents.values());
    }

    @Override
    public @Nullable Extent extent(final long id) {
        return extents.get(id);
    }

    @Override
    public void save(final Extent extent) throws IOException {
        final String chunks = extent.segments().stream()
                .map(segment -> (segment.isStale() ? "-" : "") + segment.chunk())
                .collect(Collectors.joining(" "));
        append("extent " + extent.id() + " " + Layout.of(extent.kind()) + " " + extent.generation() + " " + chunks);
    }

    @Override
    public void remove(final long id) throws IOException {
        append("removed " + id);
    }

    @Override
    public boolean wasDeleted(final long id) {
        return deleted.contains(Volume.volumeOf(id));
    }

    private void append(final String line) throws IOException {
        file.setLength(length);
        file.seek(length);
        file.write(Http.text(line + "\n"));
        length = file.length();
        apply(line);
    }

    private void apply(final String line) {
        final String[] words = line.split(" ", -1);
        final long id = Long.parseLong(words[1]);
        switch (words[0]) {
            case "volume" -> {
                final VolumeType type = VolumeType.valueOf(words[4]);
                volumes.put(words[2], new Volume(id, words[2], Long.parseLong(words[3]), type));
                policies.put(id, type.policy());
            }
            case "attached" -> policies.put(id, policy(id).attachedTo(Integer.parseInt(words[2])));
            case "deleted" -> {
                volumes.values().removeIf(volume -> volume.id() == id);
                policies.remove(id);
                deleted.add(id);
            }
            case "extent" -> {
                final List<Segment> segments = Stream.of(words)
                        .skip(4)
                        .map(Integer::parseInt)
                        .map(chunk -> new Segment(Math.abs(chunk), chunk < 0))
                        .toList();
                extents.put(id, new Extent(id, Layout.valueOf(words[2]).kind, Long.parseLong(words[3]), segments));
            }
            case "removed" -> extents.remove(id);
            default -> throw new IllegalArgumentException("invalid line in the table: " + line);
        }
    }
}
