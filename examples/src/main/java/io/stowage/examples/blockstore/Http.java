package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stowage.client.StowageException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;

/** The JDK's web server, as both programs use it. */
final class Http {
    /** Gives the body of the answer, or the rest of one that it has begun; or throws. */
    interface Handler {
        byte[] answer(HttpExchange request) throws IOException, InterruptedException;
    }

    private Http() {}

    /** A wrong request gets 400, one that the state does not allow 409, and a failure 500. */
    static HttpServer serve(final String ip, final int port, final Handler handler) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        final HttpServer server = HttpServer.create(new InetSocketAddress(ip, port), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", request -> {
            int status = HttpURLConnection.HTTP_OK;
            byte[] body;
            try {
                body = handler.answer(request);
            } catch (final IllegalArgumentException | IllegalStateException | StowageException refused) {
                final boolean isWrong = refused instanceof IllegalArgumentException;
                status = isWrong ? HttpURLConnection.HTTP_BAD_REQUEST : HttpURLConnection.HTTP_CONFLICT;
                body = text(refused.getMessage() + "\n");
            } catch (final IOException | InterruptedException failure) {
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

    static byte[] text(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
