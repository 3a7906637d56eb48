package io.stowage.examples.blockstore;

import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.sql.SqlExtentTable;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stores each volume in a property of the extent table: {@code volume.ID = NAME BYTES TYPE NODE VERSION [POOL]}. A
 * deletion renames it to {@code deleted.ID}. Only this tombstone permits deleting data, so an incomplete catalog
 * destroys nothing.
 */
record Catalog(Map<String, String> properties, Store store) {
    private static final String PREFIX = "volume.";
    private static final String DELETED = "deleted.";
    private static final String EXTENT_SIZE = "extent-bytes=" + Volume.EXTENT_BYTES;
    private static final Pattern LINE =
            Pattern.compile("((?:volume|deleted)\\.\\d+)=([\\w.-]+ \\d+ (THIN|THICK|TIERED|PINNED)( \\d+){1,3})");

    /** Sets a property, or removes it if the value is null. */
    interface Store {
        void set(String key, @Nullable String value) throws IOException;
    }

    Catalog(final SqlExtentTable table) {
        this(table.properties(), table::setProperty);
    }

    /** Returns the volumes by name. If a rebuild found two with one name, the older is called {@code volume.ID}. */
    Map<String, Volume> volumes() {
        final Map<String, Volume> volumes = new TreeMap<>();
        new TreeMap<>(properties).reversed().forEach((key, value) -> {
            final long id = key.startsWith(PREFIX) ? Long.parseLong(key.substring(PREFIX.length())) : -1;
            if (contains(id)) {
                final String[] words = value.split(" ", -1);
                final String name = volumes.containsKey(words[0]) ? key : words[0];
                volumes.put(
                        name,
                        new Volume(id, name, Long.parseLong(words[1]), VolumeType.valueOf(words[2]), pool(words)));
            }
        });
        return volumes;
    }

    boolean contains(final long volume) {
        return properties.containsKey(PREFIX + volume) && !wasDeleted(volume);
    }

    boolean wasDeleted(final long volume) {
        return properties.containsKey(DELETED + volume);
    }

    long unusedId() {
        long id = System.currentTimeMillis();
        while (contains(id) || wasDeleted(id)) {
            id++;
        }
        return id;
    }

    /** Returns a volume's policy, even after its deletion, because a rebuild may still find its extents. */
    ExtentPolicy policy(final long volume) {
        final String[] words = properties
                .getOrDefault((wasDeleted(volume) ? DELETED : PREFIX) + volume, "")
                .split(" ", -1);
        return words.length > 1
                ? VolumeType.valueOf(words[2]).policy(pool(words)).attachedTo(Integer.parseInt(words[3]))
                : ExtentPolicy.NONE;
    }

    void save(final Volume volume, final int node) throws IOException {
        final String key = PREFIX + volume.id();
        final long version = version(properties.get(key)) + 1;
        final String pool = volume.pool() == Volume.DEFAULT_POOL ? "" : " " + volume.pool();
        store.set(key, volume.name() + " " + volume.bytes() + " " + volume.type() + " " + node + " " + version + pool);
    }

    void delete(final long volume) throws IOException {
        if (contains(volume)) {
            store.set(DELETED + volume, properties.get(PREFIX + volume));
            store.set(PREFIX + volume, null);
        }
    }

    /** Returns the copy that the daemons keep. */
    String export() {
        return properties.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .filter(LINE.asMatchPredicate())
                .collect(Collectors.joining("\n", EXTENT_SIZE + "\n", ""));
    }

    /** Adds the tombstones and newer records of any number of copies, in any order. Skips damaged lines. */
    void merge(final String copies) throws IOException {
        if (!copies.isBlank() && copies.lines().noneMatch(EXTENT_SIZE::equals)) {
            throw new IllegalArgumentException("the disks were written with another -DextentMiB");
        }
        for (final Matcher line : copies.lines().map(LINE::matcher).toList()) {
            if (line.matches() && version(line.group(2)) > version(properties.get(line.group(1)))) {
                store.set(line.group(1), line.group(2));
            }
        }
    }

    private static int pool(final String[] words) {
        return words.length > 5 ? Integer.parseInt(words[5]) : Volume.DEFAULT_POOL;
    }

    /** Returns 0 for a record of release 0.5, which has no version. */
    private static long version(final @Nullable String record) {
        return record == null ? -1 : Long.parseLong((record + " 0").split(" ", -1)[4]);
    }
}
