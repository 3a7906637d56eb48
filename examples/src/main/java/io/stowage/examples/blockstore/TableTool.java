package io.stowage.examples.blockstore;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.RebuildPlan;
import io.stowage.client.keeper.TableRebuild;
import io.stowage.client.sql.SqlExtentTable;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.sqlite.SqliteExtentTable;
import io.stowage.store.tcp.TcpTransport;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** Backs up the extent table, moves it to PostgreSQL, or rebuilds it and the catalog from the disks. */
public final class TableTool {
    private static final String USAGE = """
            usage: TableTool backup TABLE NEW-DIRECTORY
                   TableTool postgres TABLE JDBC-URL
                   TableTool rebuild TABLE CHANNEL SECRETS ID [--apply] [--without CHUNK,...] [--volume ID/NAME/SIZE/TYPE[/POOL]]...
                             [--confirm-kinds] [--confirm-surplus SEGMENTS]""";

    private final List<Integer> skippedChunks = new ArrayList<>();
    private final List<Volume> declaredVolumes = new ArrayList<>();
    private boolean applies;
    private boolean areKindsConfirmed;
    private long confirmedSurplus;

    TableTool(final String... options) {
        for (final Iterator<String> words = List.of(options).iterator(); words.hasNext(); ) {
            final String option = words.next();
            final String value =
                    option.matches("--without|--volume|--confirm-surplus") && words.hasNext() ? words.next() : "";
            final String[] parts = value.split(", ?|/", -1);
            if (option.equals("--apply")) {
                applies = true;
            } else if (option.equals("--confirm-kinds")) {
                areKindsConfirmed = true;
            } else if (option.equals("--confirm-surplus") && value.matches("\\d{1,18}")) {
                confirmedSurplus = Long.parseLong(value);
            } else if (option.equals("--without") && value.matches("\\d{1,9}(, ?\\d{1,9})*")) {
                Stream.of(parts).map(Integer::valueOf).forEach(skippedChunks::add);
            } else if (option.equals("--volume")
                    && value.matches("(?i)\\d{1,13}(/[^/,]+){2}/(thin|thick|tiered|pinned)(/\\d{1,9})?")) {
                final VolumeType type = VolumeType.valueOf(parts[3].toUpperCase(Locale.ROOT));
                final int pool = parts.length > 4 ? Integer.parseInt(parts[4]) : Volume.DEFAULT_POOL;
                declaredVolumes.add(
                        new Volume(Long.parseLong(parts[0]), parts[1], Volume.parseSize(parts[2]), type, pool));
            } else {
                throw new IllegalArgumentException("invalid option: " + option + " " + value + "\n" + USAGE);
            }
        }
    }

    /** Runs one command, and exits with status 1 if it fails. */
    public static void main(final String... args) throws InterruptedException {
        try {
            if (args.length == 3 && args[0].equals("backup")) {
                if (Tables.isPostgres(args[1])) {
                    throw new IllegalArgumentException("the table is in PostgreSQL; use pg_dump --schema=stowage");
                }
                SqliteExtentTable.backup(Path.of(args[1]), Path.of(args[2]));
            } else if (args.length == 3 && args[0].equals("postgres")) {
                Tables.moveToPostgres(Path.of(args[1]), args[2]);
            } else if (args.length >= 5 && args[0].equals("rebuild")) {
                new TableTool(Arrays.copyOfRange(args, 5, args.length))
                        .rebuild(args[1], Sessions.ofManager(args[2], args[3], args[4]), System.out);
            } else {
                throw new IllegalArgumentException(USAGE);
            }
        } catch (final StowageException | IOException | UncheckedIOException | IllegalArgumentException failure) {
            System.err.println(FileErrors.describe(failure));
            System.exit(1);
        }
    }

    void rebuild(final String location, final SessionContext session, final PrintStream out)
            throws IOException, InterruptedException {
        final Path scratch = Files.createTempDirectory("rebuild");
        try (SqlExtentTable table = Tables.openForRebuild(location, applies ? Path.of(location) : scratch);
                BlockingOperator server = Sessions.connect(session);
                TcpTransport transport = Sessions.transport("extent-manager")) {
            final Daemons daemons = new Daemons(session.senderId());
            final Map<Integer, CompletableFuture<String>> copies = new TreeMap<>();
            server.chunks().stream()
                    .filter(row -> row.adminState() != AdminState.REMOVED)
                    .map(row -> new Chunk(
                            row.chunk(), row.ip(), row.port(), row.health(), row.adminState(), row.isolation()))
                    .forEach(chunk -> copies.put(chunk.id(), daemons.catalog(chunk)));
            final Catalog catalog = draftCatalog(table, copies.values());
            final RebuildPlan plan = new TableRebuild(table, daemons.replicas(transport, _ -> {}), (extent, tier) -> {
                        final ExtentPolicy policy = catalog.policy(Volume.volumeOf(extent));
                        return tier == Tier.CAPACITY ? policy.capacity() : policy.performance();
                    })
                    .confirmKinds(areKindsConfirmed)
                    .confirmSurplus(confirmedSurplus)
                    .plan(session, server);
            print(catalog, plan, out);
            copies.values().removeIf(copy -> !copy.isCompletedExceptionally());
            if (applies && !skippedChunks.containsAll(copies.keySet())) {
                throw new IOException(
                        "chunks " + copies.keySet() + " did not answer; start their daemons, or use --without");
            } else if (applies && !plan.contradictions().isEmpty()) {
                // The plan would refuse too, but only after the catalog has stored the wrong volume types.
                throw new IOException("the volumes' types contradict what is known; correct them, or use"
                        + " --confirm-kinds or --confirm-surplus if they are right");
            } else if (applies) {
                // First, because the server accepts the table as soon as the plan is applied.
                new Catalog(table).merge(catalog.export());
                plan.applyWithout(skippedChunks);
            }
            out.println(applies ? "the table is rebuilt" : "nothing was changed; repeat with --apply to store this");
        } finally {
            IoUtil.delete(scratch.toFile(), true);
        }
    }

    /** Merges the table's catalog, the daemons' copies and the declared volumes in memory. */
    private Catalog draftCatalog(final SqlExtentTable table, final Collection<CompletableFuture<String>> copies)
            throws IOException {
        final Map<String, String> draft = new TreeMap<>(table.properties());
        final Catalog catalog = new Catalog(draft, (key, value) -> draft.compute(key, (_, _) -> value));
        catalog.merge(
                copies.stream().map(copy -> copy.exceptionally(_ -> "").join()).collect(Collectors.joining("\n")));
        for (final Volume volume : declaredVolumes) {
            catalog.save(volume, 0);
        }
        return catalog;
    }

    private static void print(final Catalog catalog, final RebuildPlan plan, final PrintStream out) {
        catalog.volumes().values().forEach(volume -> out.println("volume " + volume.id() + ": " + volume));
        plan.entries(RebuildPlan.Outcome.AMBIGUOUS).stream()
                .map(entry -> Volume.volumeOf(entry.id()))
                .filter(volume -> !catalog.contains(volume) && !catalog.wasDeleted(volume))
                .distinct()
                .forEach(volume -> out.println("volume " + volume + ": unknown; declare it with --volume"));
        out.println(plan);
    }
}
