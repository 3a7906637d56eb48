package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpExchange;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.sql.SqlExtentTable;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The extent manager of the block store. It serves volumes over NBD, and accepts management requests over HTTP:
 *
 * <pre>
 *  PUT    /NAME/10G         creates a thin volume
 *  PUT    /NAME/10G/thick   creates a thick volume, and streams the progress
 *  PUT    /NAME/10G/tiered  or pinned: see {@link VolumeType}
 *  PUT    /NAME/10G?pool=2  creates a volume of any type in the pool with that ID
 *  PUT    /NAME/node/3      attaches the volume to the node with that ID; 0 detaches it
 *  DELETE /NAME
 *  POST   /salvage/EXTENT   makes a lost extent readable from its newest remaining segments
 *  GET    /                 lists the volumes and the keeper's pending work
 * </pre>
 *
 * With a JDBC URL as its table, it waits as a standby until no other instance is active.
 */
public final class VolumeService {
    private VolumeService() {}

    /** Runs until the process is killed or replaced, or the server refuses it permanently. */
    public static void main(final String... args) throws InterruptedException {
        if (args.length != 6) {
            System.err.println("usage: VolumeService CHANNEL SECRETS ID TABLE NBD-PORT HTTP-PORT");
            System.exit(2);
        }
        Errors.installUncaughtHandler();
        try {
            final Volumes volumes = open(() -> Sessions.ofManager(args[0], args[1], args[2]), args[3]);
            NbdServer.start(Integer.parseInt(args[4]), volumes);
            Http.serve("127.0.0.1", Integer.parseInt(args[5]), request -> handle(volumes, request));
            System.out.println("serves nbd://127.0.0.1:" + args[4]);
            volumes.run();
        } catch (final StowageException | IOException | UncheckedIOException | IllegalArgumentException failure) {
            System.err.println(FileErrors.describe(failure));
        }
        System.exit(1);
    }

    /** Closes a table that is refused, so that it leaves no write-ahead log for the right one to pick up. */
    static Volumes open(final Supplier<SessionContext> sessions, final String location)
            throws IOException, InterruptedException {
        final Optional<EmRow> atStart = recorded(sessions.get());
        final boolean isStandby = Tables.isPostgres(location);
        final boolean hasData = atStart.map(EmRow::reportedBytes).orElse(0L) > 0;
        final SqlExtentTable table = isStandby
                ? Tables.acquire(location, () -> isReachable(sessions.get()))
                : TableUpgrade.open(Path.of(location), !hasData);
        try {
            final SessionContext session = sessions.get();
            // The predecessor's clock may have been ahead of this one.
            (isStandby ? recorded(sessions.get()) : atStart)
                    .ifPresent(row -> session.incarnation(Math.max(session.incarnation(), row.incarnation() + 1)));
            return new Volumes(session, table);
        } catch (final RuntimeException failure) {
            try (table) {
                throw failure;
            }
        }
    }

    /** Returns the server's record of this extent manager. */
    private static Optional<EmRow> recorded(final SessionContext session) {
        try (BlockingOperator server = Sessions.connect(session)) {
            return server.ems().stream()
                    .filter(row -> row.em() == session.senderId())
                    .findAny();
        }
    }

    private static boolean isReachable(final SessionContext session) {
        try (BlockingOperator _ = Sessions.connect(session)) {
            return true;
        } catch (final StowageException failure) {
            Errors.report(failure);
            return false;
        }
    }

    private static byte[] handle(final Volumes volumes, final HttpExchange request)
            throws IOException, InterruptedException {
        final String[] words = request.getRequestURI().getPath().substring(1).split("/", -1);
        final String method = request.getRequestMethod();
        final String type = words.length > 2 ? words[2].toUpperCase(Locale.ROOT) : "THIN";
        if (method.equals("PUT") && words.length > 2 && words[1].equalsIgnoreCase("node")) {
            if (!words[2].matches("\\d{1,9}")) {
                throw new IllegalArgumentException("name a node by its id, as in /NAME/node/3, not '" + words[2] + "'");
            }
            volumes.attach(words[0], Integer.parseInt(words[2]));
        } else if (method.equals("PUT") && words.length > 1 && type.matches("THIN|THICK|TIERED|PINNED")) {
            final Volume volume =
                    volumes.create(words[0], Volume.parseSize(words[1]), VolumeType.valueOf(type), pool(request));
            if (volume.type().isPreallocated()) {
                fill(volumes, volume, request);
            }
        } else if (method.equals("POST") && String.join("/", words).matches("salvage/\\d{1,19}")) {
            volumes.salvage(Long.parseLong(words[1]));
        } else if (method.equals("DELETE")) {
            volumes.delete(words[0]);
        } else if (!method.equals("GET")) {
            throw new IllegalArgumentException(
                    "use PUT /NAME/10G, PUT /NAME/10G/thick (or tiered, or pinned), PUT /NAME/10G?pool=2, PUT /NAME/node/3, DELETE /NAME, POST /salvage/EXTENT or GET /");
        }
        return Http.text(volumes.describe());
    }

    private static int pool(final HttpExchange request) {
        final String query = request.getRequestURI().getQuery();
        if (query == null || query.isEmpty()) {
            return Volume.DEFAULT_POOL;
        }
        if (!query.matches("(?i)pool=\\d{1,9}")) {
            throw new IllegalArgumentException("name a pool by its id, as in /NAME/10G?pool=2, not '" + query + "'");
        }
        return Integer.parseInt(query.substring("pool=".length()));
    }

    /**
     * Creates the segment files of a preallocated volume. This is slow, so progress is streamed in the response. It
     * continues if the client disconnects, because a PrintStream does not throw.
     */
    private static void fill(final Volumes volumes, final Volume volume, final HttpExchange request)
            throws IOException, InterruptedException {
        request.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
        final PrintStream progress = new PrintStream(request.getResponseBody(), true, StandardCharsets.UTF_8);
        progress.println(volume.name() + " has its space, and can be used; its segments are being written");
        long printedTenths = 0;
        for (long offset = 0; offset < volume.bytes(); offset += Volume.EXTENT_BYTES) {
            volumes.write(volume, offset, new byte[0]);
            final long tenths = 10 * offset / volume.bytes();
            if (tenths > printedTenths) {
                printedTenths = tenths;
                progress.println(10 * tenths + " %");
            }
        }
    }
}
