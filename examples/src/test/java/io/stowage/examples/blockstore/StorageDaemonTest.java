package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest.Operation;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class StorageDaemonTest {
    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void shouldKeepLateRequestsFromDamagingACopy(@TempDir final Path directory) throws Exception {
        try (LocalStore store = new LocalStore(directory, 1, "1G")) {
            assertThat(accepts(store, "PUT", 2)).isTrue();
            assertThat(accepts(store, "PUT", 1))
                    .as("the start of an earlier copy")
                    .isFalse();
            assertThat(accepts(store, "POST", 1))
                    .as("a block of an earlier copy")
                    .isFalse();
            assertThat(accepts(store, "POST", 2)).isTrue();

            assertThat(accepts(store, "PUT", 3)).isTrue();
            assertThat(accepts(store, "POST", 2))
                    .as("a block after a first write replaced the segment")
                    .isFalse();
            assertThat(accepts(store, "DELETE", 2)).as("a late deletion").isFalse();

            for (final String method : List.of("GET", "PUT", "POST")) {
                final HttpRequest replaced = segment(store)
                        .setHeader("Epoch", "4")
                        .header("Sequence", "9")
                        .header("Generation", "9")
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build();
                assertThat(http.send(replaced, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .as("%s of a replaced manager", method)
                        .isEqualTo(HttpURLConnection.HTTP_PRECON_FAILED);
            }

            try (Socket frozen = new Socket(InetAddress.getLoopbackAddress(), StorageDaemon.httpPort(store.port))) {
                frozen.getOutputStream()
                        .write(
                                Http.text(
                                        "PUT /1/2/1 HTTP/1.1\r\nHost: a\r\nEpoch: 5\r\nSequence: 4\r\nExpect: 100-continue\r\nContent-Length: 9\r\n\r\nhalf"));
                assertThat(frozen.getInputStream().read()).isPositive();
                for (int sequence = 5; sequence < 10; sequence++) {
                    assertThat(accepts(store, "PUT", sequence))
                            .as("beside a frozen sender")
                            .isTrue();
                }
            }
        }
    }

    @Test
    void shouldNotWriteToTheMountPointOfAMissingDisk(@TempDir final Path directory) throws Exception {
        try (LocalStore store = new LocalStore(directory, 1, "1G")) {
            assertThat(accepts(store, "PUT", 1)).isTrue();
            Files.move(store.disk(1), directory.resolve("unmounted"));
            Files.createDirectory(store.disk(1));

            for (final String method : List.of("PUT", "GET", "DELETE")) {
                assertThat(accepts(store, method, 2)).as(method).isFalse();
            }
            assertThat(store.disk(1).resolve("manager-2")).doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseAndReportAForeignDisk(final boolean isOfOtherCluster, @TempDir final Path directory)
            throws Exception {
        try (LocalStore store = new LocalStore(directory, 1, "1G")) {
            assertThat(accepts(store, "PUT", 1)).isTrue();
            final ChunkIdentity own = Objects.requireNonNull(ChunkIdentity.read(store.disk(1)));
            final ChunkIdentity foreign = isOfOtherCluster
                    ? new ChunkIdentity(new UUID(1, 2), own.chunk(), own.ip(), own.port())
                    : new ChunkIdentity(own.clusterId(), own.chunk() + 1, own.ip(), own.port());
            foreign.write(store.disk(1));

            for (final String method : List.of("PUT", "GET", "DELETE")) {
                assertThat(accepts(store, method, 2)).as(method).isFalse();
            }
            assertThat(store.disk(1).resolve("manager-2/capacity/thin/1@1")).exists();
            assertThat(store.daemonLoop(1)).succeedsWithin(Duration.ofMinutes(1));
            assertThat(ChunkIdentity.read(store.disk(1))).isEqualTo(foreign);
        }
    }

    @Test
    void shouldKeepLateWritesFromReplacingNewerData(@TempDir final Path directory) throws Exception {
        try (LocalStore store = new LocalStore(directory, 1, "1G")) {
            assertThat(write(store, 0, 2)).isEqualTo(HttpURLConnection.HTTP_OK);
            assertThat(write(store, 2, 4)).isEqualTo(HttpURLConnection.HTTP_OK);

            assertThat(List.of(write(store, 2, 3), write(store, 0, 1)))
                    .containsOnly(HttpURLConnection.HTTP_BAD_REQUEST);

            final HttpRequest read = segment(store).header("Length", "100").build();
            assertThat(http.send(read, HttpResponse.BodyHandlers.ofString()).body())
                    .isEqualTo("write 4");
        }
    }

    @Test
    void shouldRequireOneValidHost() throws IOException {
        final HttpServer server = Http.serve("127.0.0.1", 0, _ -> new byte[0]);
        try {
            for (final String head : List.of("1.1", "1.1\r\nHost: a b", "1.0\r\nHost: a\r\nHost: a")) {
                assertThat(get(server, head)).as(head).startsWith("HTTP/1.1 400");
            }
            for (final String head : List.of("1.0", "1.1\r\nHost: a_b", "1.1\r\nHost: [::1]:1")) {
                assertThat(get(server, head)).as(head).startsWith("HTTP/1.1 200");
            }
        } finally {
            server.stop(0);
        }
    }

    private static String get(final HttpServer server, final String versionAndHeaders) throws IOException {
        try (Socket socket =
                new Socket(server.getAddress().getAddress(), server.getAddress().getPort())) {
            socket.getOutputStream()
                    .write(Http.text("GET / HTTP/" + versionAndHeaders + "\r\nConnection: close\r\n\r\n"));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static HttpRequest.Builder segment(final LocalStore store) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + StorageDaemon.httpPort(store.port) + "/1/2/1"))
                .header("Epoch", "5");
    }

    private int write(final LocalStore store, final long generation, final long next)
            throws IOException, InterruptedException {
        final HttpRequest request = segment(store)
                .header("Generation", String.valueOf(generation))
                .header("Next-Generation", String.valueOf(next))
                .PUT(HttpRequest.BodyPublishers.ofString("write " + next))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private boolean accepts(final LocalStore store, final String method, final int sequence)
            throws IOException, InterruptedException {
        if (method.equals("DELETE")) {
            // Deletions are requests of the SDK, which share the fence with those for shards.
            return store.send(Operation.DELETE, 2, new FencingToken(5, sequence))
                    .handle((reply, failure) -> failure == null && reply.status() == SegmentReply.Status.OK)
                    .join();
        }
        final HttpRequest request = segment(store)
                .setHeader("Sequence", String.valueOf(sequence))
                .method(method, HttpRequest.BodyPublishers.ofString("data"))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == HttpURLConnection.HTTP_OK;
    }
}
