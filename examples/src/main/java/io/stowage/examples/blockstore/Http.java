package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stowage.client.StowageException;
import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.FencedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** Runs the JDK's HTTP server for the volume service and the storage daemon. */
final class Http {
    static final int UNPROCESSABLE_CONTENT = 422;

    /** With the default of 50, a burst of writes overflows the listen queue. */
    private static final int BACKLOG = 1_024;

    private static final Pattern HOST =
            Pattern.compile("(\\[[\\p{XDigit}:.]+]|([\\w.~!$&'()*+,;=-]|%\\p{XDigit}{2})*+)(:\\d*)?");

    /**
     * Handles a request and returns the response body, or the rest of the body if the handler has already started the
     * response.
     */
    interface Handler {
        byte[] handle(HttpExchange request) throws IOException, InterruptedException;
    }

    private Http() {}

    /**
     * Starts a server. It responds with 400 to an invalid request, 409 to one that the current state does not allow,
     * 412 to one that is fenced, 422 to a read of damaged data, and 500 after an I/O failure.
     */
    static HttpServer serve(final String ip, final int port, final Handler handler) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        // The server closes surplus idle connections without notice, and the client does not repeat a POST.
        System.setProperty("sun.net.httpserver.maxIdleConnections", "10000");
        final HttpServer server = HttpServer.create(new InetSocketAddress(ip, port), BACKLOG);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", request -> {
            int status = HttpURLConnection.HTTP_OK;
            byte[] body;
            try {
                requireHost(request);
                body = handler.handle(request);
            } catch (final IllegalArgumentException | IllegalStateException | StowageException refused) {
                final boolean isInvalid = refused instanceof IllegalArgumentException;
                status = isInvalid ? HttpURLConnection.HTTP_BAD_REQUEST : HttpURLConnection.HTTP_CONFLICT;
                body = text(refused.getMessage() + "\n");
            } catch (final FencedException fenced) {
                status = HttpURLConnection.HTTP_PRECON_FAILED;
                body = text(fenced.getMessage() + "\n");
            } catch (final DamagedRangeException damaged) {
                status = UNPROCESSABLE_CONTENT;
                body = text(damaged.getMessage() + "\n");
            } catch (final Waiter.TableException failure) {
                status = HttpURLConnection.HTTP_INTERNAL_ERROR;
                body = text(failure.getMessage() + "\n");
            } catch (final IOException | UncheckedIOException | InterruptedException failure) {
                status = HttpURLConnection.HTTP_INTERNAL_ERROR;
                body = text(failure + "\n");
            }
            try (request) {
                if (request.getResponseCode() < 0) {
                    request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
                }
                request.getResponseBody().write(body);
            }
        });
        server.start();
        return server;
    }

    /** Checks the Host header as RFC 9112 requires, which the JDK's server does not. */
    private static void requireHost(final HttpExchange request) {
        final List<String> hosts = request.getRequestHeaders().get("Host");
        final boolean isValid = hosts == null
                ? request.getProtocol().equals("HTTP/1.0")
                : hosts.size() == 1 && HOST.matcher(hosts.getFirst()).matches();
        if (!isValid) {
            throw new IllegalArgumentException("send exactly one valid Host header");
        }
    }

    static byte[] text(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
