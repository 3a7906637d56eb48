package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.Segment;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Imports the text file in which versions 0.3 and 0.4 kept the table. An interrupted import is repeated. */
final class TableUpgrade {
    private TableUpgrade() {}

    static SqliteExtentTable open(final Path path, final boolean mayCreate) throws IOException {
        final Path old = Path.of(path + ".old");
        if (Files.isRegularFile(path)) {
            Files.move(path, old);
        }
        final SqliteExtentTable table = mayCreate || Files.isRegularFile(old)
                ? SqliteExtentTable.open(path)
                : SqliteExtentTable.openExisting(path);
        if (Files.isRegularFile(old)) {
            if (!table.properties().containsKey("imported")) {
                replay(Files.readString(old), table);
                table.setProperty("imported", "true");
            }
            Files.delete(old);
        }
        return table;
    }

    private static void replay(final String text, final SqliteExtentTable table) throws IOException {
        final Catalog catalog = new Catalog(table);
        final Map<Long, Volume> volumes = new HashMap<>();
        final Map<Long, Extent> extents = new HashMap<>();
        final List<Long> removed = new ArrayList<>();
        // A last line without a newline was cut off by a crash, and never took effect.
        for (final String line :
                text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            final String[] words = line.split(" ", -1);
            final long id = Long.parseLong(words[1]);
            switch (words[0]) {
                case "volume" -> {
                    volumes.put(id, new Volume(id, words[2], Long.parseLong(words[3]), VolumeType.valueOf(words[4])));
                    catalog.save(volumes.get(id), 0);
                }
                case "attached" -> catalog.save(Objects.requireNonNull(volumes.get(id)), Integer.parseInt(words[2]));
                case "deleted" -> catalog.delete(id);
                case "extent" -> {
                    final List<Segment> segments = Stream.of(words)
                            .skip(4)
                            .map(chunk -> new Segment(Math.abs(Integer.parseInt(chunk)), chunk.startsWith("-")))
                            .toList();
                    extents.put(id, new Extent(id, Layout.valueOf(words[2]).kind, Long.parseLong(words[3]), segments));
                }
                case "removed" -> removed.add(id);
                default -> throw new IllegalArgumentException("invalid line in the table: " + line);
            }
        }
        extents.keySet().removeIf(table::wasDeleted);
        table.saveTogether(extents.values());
        for (final long id : removed) {
            table.remove(id);
        }
    }
}
