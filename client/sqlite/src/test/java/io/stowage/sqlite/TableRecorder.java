package io.stowage.sqlite;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.space.SpaceClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Writes the tables for {@link ReleasedTablesTest}. The script {@code client/record-release} runs it against a release's SDK. */
final class TableRecorder {
    static final long LAST_ID = 200;

    /** Tables have an identity from release 0.6 on. */
    static final TableIdentity IDENTITY = new TableIdentity(7, -0x1234_5678_9abc_def0L, 0x0c_9f3a61L);

    private TableRecorder() {}

    /** Takes the directory, and {@code closed} or {@code killed}. With the latter, the process ends by SIGKILL. */
    public static void main(final String... args) throws IOException, InterruptedException {
        final Path directory = Path.of(args[0]);
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            table.saveTogether(LongStream.rangeClosed(-2, LAST_ID - 10)
                    .mapToObj(id -> extent(id, Math.floorMod(id, 5)))
                    .toList());
            table.saveTogether(List.of(extent(Long.MIN_VALUE, 1), extent(Long.MAX_VALUE, Long.MAX_VALUE)));
            for (final long id : List.of(-1L, 20L, 21L, 23L, 77L)) {
                table.remove(id);
            }
            table.setProperty("next-id", "191");
            table.setProperty("volume/größe", "007");
            table.setProperty("removed", "later");
        }
        // Closing made a checkpoint. In the killed table, the following changes are only in the write-ahead log.
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            table.saveTogether(LongStream.rangeClosed(LAST_ID - 20, LAST_ID)
                    .mapToObj(id -> extent(id, 9))
                    .toList());
            table.raiseGeneration(5, 3);
            table.saveTableIdentity(IDENTITY);
            table.remove(22);
            table.remove(LAST_ID);
            table.setProperty("next-id", "201");
            table.setProperty("empty", "");
            table.setProperty("removed", null);
            Files.write(directory.resolveSibling(args[1] + ".txt"), contents(table));
            if (args[1].equals("killed")) {
                new ProcessBuilder(
                                "sh", "-c", "kill -9 " + ProcessHandle.current().pid())
                        .start();
                Thread.sleep(60_000);
            }
        }
    }

    /** Returns replicas or an erasure code, depending on the ID. The generation changes the chunks and which is stale. */
    static Extent extent(final long id, final long generation) {
        final int spaceClass = Math.floorMod(id, SpaceClass.COUNT);
        final List<ExtentKind> kinds = List.of(
                ExtentKind.replicas(spaceClass, 256L << 20, 3),
                ExtentKind.erasureCode(spaceClass, 64L << 20, 4, 2),
                new ExtentKind(spaceClass, 5L << 30, 11, 8, 7, 200));
        final ExtentKind kind = kinds.get(Math.floorMod(id, kinds.size()));
        final int shift = Math.floorMod(id + generation, 13);
        final List<Segment> segments = IntStream.range(0, kind.segments())
                .mapToObj(i -> new Segment(1 + (shift + 5 * i) % 13 * 6_000, generation > 0 && i == shift))
                .toList();
        return new Extent(id, kind, generation, segments);
    }

    /** Lists a table's extents, deletions and properties. The recorded files fix the format. */
    static List<String> contents(final SqliteExtentTable table) {
        final List<String> lines = new ArrayList<>();
        table.extents().stream().sorted(Comparator.comparingLong(Extent::id)).forEach(each -> lines.add(line(each)));
        LongStream.rangeClosed(-LAST_ID, 2 * LAST_ID)
                .filter(table::wasDeleted)
                .forEach(id -> lines.add("deleted " + id));
        table.properties().forEach((key, value) -> lines.add("property " + key + "=" + value));
        return lines;
    }

    private static String line(final Extent extent) {
        final ExtentKind kind = extent.kind();
        final List<String> chunks = extent.segments().stream()
                .map(segment -> segment.chunk() + (segment.isStale() ? " stale" : ""))
                .toList();
        return "extent " + extent.id() + " class=" + kind.spaceClass() + " bytes=" + kind.segmentBytes() + " data="
                + kind.dataShards() + " pool=" + kind.pool() + " priority=" + kind.priority() + " generation="
                + extent.generation() + " " + chunks;
    }
}
