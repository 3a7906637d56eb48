package io.stowage.console;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_OK;

import io.stowage.client.StowageException;
import io.stowage.common.journal.PointParser;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Figures;
import io.stowage.server.history.JournalHistory;
import io.stowage.server.history.PointInLog;
import io.stowage.server.history.ReplayListener;
import io.stowage.server.http.Answer;
import io.stowage.server.http.HostNames;
import io.stowage.server.http.HttpPort;
import io.stowage.server.http.Request;
import io.stowage.server.http.Route;
import io.stowage.server.journal.JournalException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Serves the history of a data directory to a browser, on loopback. It only reads the directory.
 *
 * <p>Every path starts with a random secret. Other users of the machine can connect to the port, but must not see a
 * journal whose files they cannot read.
 */
public final class HistoryConsole implements AutoCloseable {
    private static final int SECRET_BYTES = 16;
    private static final String PAGE = "/history";
    private static final Pattern TIME_OF_DAY =
            Pattern.compile("(?i)\\d{1,2}(:\\d\\d){1,2}([.,]\\d+)? ?([ap]m)?|\\d{1,2} ?[ap]m");

    private static final Answer UNKNOWN_HOST =
            Answer.text(HTTP_FORBIDDEN, "this page is served only under localhost or an IP address\n");
    private static final Answer NO_SECRET =
            Answer.text(HTTP_FORBIDDEN, "open the full address that 'stowage journal console' printed\n");

    private final String root = '/' + secret();
    private final CompletableFuture<HistorySummary> summary = new CompletableFuture<>();
    private final PastStates states;
    private final HttpPort port;

    private HistoryConsole(final JournalHistory history, final int portNumber, final Consumer<String> log) {
        states = new PastStates(history);
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), portNumber);
        try {
            port = new HttpPort("stowage-history", address, routes(), SystemNanoClock.INSTANCE, log);
        } catch (final IOException e) {
            throw new ToolException(
                    "cannot listen on port " + portNumber + ": " + e.getMessage() + "; choose another with --port", e);
        }
    }

    /**
     * Opens the listener, and then replays a range once for the timeline and the charts.
     *
     * @param directory the directory or backup that the user named, for the commands that the page offers.
     * @param range replays the part of the history that the page shows.
     * @param port the TCP port, or 0 for any free one.
     * @param log receives the listener's failures.
     */
    public static HistoryConsole open(
            final JournalHistory history,
            final Path directory,
            final Consumer<ReplayListener> range,
            final int port,
            final Consumer<String> log) {
        final HistoryConsole console = new HistoryConsole(history, port, log);
        try {
            console.summary.complete(HistorySummary.of(history, directory, range));
            return console;
        } catch (final RuntimeException e) {
            console.close();
            throw e;
        }
    }

    /** Returns the page's address, including the secret. */
    public String url() {
        final InetSocketAddress address = port.address();
        return "http://" + Figures.address(address.getAddress().getHostAddress(), address.getPort()) + root + PAGE;
    }

    private static String secret() {
        final byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private Map<String, Route> routes() {
        final Answer page = ConsoleResponses.of(HTTP_OK, "text/html", PageFiles.text("history.html"));
        final Map<String, Route> pages = new HashMap<>(new PageFiles().routes());
        pages.put(PAGE, Route.quick(_ -> page));
        pages.put(
                "/console/history.json",
                SameOrigin.only(Route.slow(_ -> ConsoleResponses.json(HTTP_OK, summary.join()))));
        pages.put("/console/state.json", SameOrigin.only(Route.slow(this::state)));

        final HostNames names = new HostNames(List.of());
        final Map<String, Route> routes = new HashMap<>();
        pages.forEach((path, route) ->
                routes.put(root + path, route.unless(request -> names.allow(request) ? null : UNKNOWN_HOST)));
        routes.put("/", Route.quick(_ -> NO_SECRET));
        return routes;
    }

    private Answer state(final Request request) {
        try {
            return ConsoleResponses.json(HTTP_OK, stateAt(point(request)));
        } catch (final JournalException
                | ToolException
                | StowageException
                | IllegalArgumentException
                | DateTimeException e) {
            return ConsoleResponses.error(HTTP_BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private Object stateAt(final PointInLog point) {
        try {
            return states.at(point);
        } catch (final JournalException outside) {
            // A position may have been meant as a time.
            throw point.isTime() || point.interpretation().isEmpty()
                    ? outside
                    : new ToolException(outside.getMessage() + ". " + point.interpretation(), outside);
        }
    }

    /** Parses a point in the browser's time zone. A time without a day means its last occurrence in the history. */
    private PointInLog point(final Request request) {
        // No position has a leading zero.
        final String text = request.parameter("at").strip().replaceFirst("^(0\\d)([0-5]\\d)$", "$1:$2");
        final String zone = request.parameter("zone");
        final Instant now = TIME_OF_DAY.matcher(text).matches()
                ? Instant.ofEpochMilli(summary.join().last().timestampMs())
                : Instant.now();
        return new PointParser(now, zone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(zone)).parse(text);
    }

    @Override
    public void close() {
        summary.cancel(false);
        port.close();
        states.close();
    }
}
