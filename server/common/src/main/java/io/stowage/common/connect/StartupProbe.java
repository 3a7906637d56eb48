package io.stowage.common.connect;

import io.stowage.server.admin.AdminServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks a server's admin listener, which by default has the same port number over TCP, whether it is starting. */
public final class StartupProbe {
    static final String PATH = "/readyz";
    private static final int CONNECT_TIMEOUT_MS = 500;
    private static final int READ_TIMEOUT_MS = 2_000;

    private StartupProbe() {}

    /** Returns whether the server at {@code HOST:PORT}, or any member of a {@code cluster:} list, is starting. */
    public static boolean isStarting(final String server) {
        return isAnyStarting(Target.udpEndpoints(server), endpoint -> (HttpURLConnection)
                URI.create("http://" + endpoint + PATH).toURL().openConnection(Proxy.NO_PROXY));
    }

    /** Prepares the request to one endpoint. */
    @FunctionalInterface
    interface Opener<T> {
        HttpURLConnection open(T endpoint) throws IOException;
    }

    static <T> boolean isAnyStarting(final List<T> endpoints, final Opener<T> opener) {
        final List<CompletableFuture<Boolean>> replies = endpoints.stream()
                .map(endpoint -> CompletableFuture.supplyAsync(() -> ask(endpoint, opener), RequestThreads::start))
                .toList();
        return replies.stream().anyMatch(CompletableFuture::join);
    }

    private static <T> boolean ask(final T endpoint, final Opener<T> opener) {
        try {
            final HttpURLConnection connection = opener.open(endpoint);
            try {
                connection.setInstanceFollowRedirects(false);
                connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
                connection.setReadTimeout(READ_TIMEOUT_MS);
                return connection.getResponseCode() == HttpURLConnection.HTTP_UNAVAILABLE
                        && connection.getHeaderField(AdminServer.STARTING_HEADER) != null;
            } finally {
                connection.disconnect();
            }
        } catch (final IOException | IllegalArgumentException unreachable) {
            return false;
        }
    }
}
