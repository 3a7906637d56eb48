package io.stowage.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the HTTP server's protocol handling and its limits on each client's resources, with a simulated clock. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HttpPortTest {
    private static final int LARGE_BYTES = 4 << 20;
    private static final String CLIENT_IP = "127.0.0.1";
    private static final String OTHER_IP = "127.0.0.2";

    private final AtomicLong nowNs = new AtomicLong();
    private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
    private final CompletableFuture<Answer> slowPage = new CompletableFuture<>();
    private final List<Socket> sockets = new ArrayList<>();
    private HttpPort port;

    @BeforeEach
    void open() throws IOException {
        final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(new byte[LARGE_BYTES]);
        }
        final Map<String, Route> routes = Map.of(
                "/livez", Route.quick(request -> Answer.text(200, "alive")),
                "/large", Route.quick(request -> new Answer(200, "text/plain", compressed.toByteArray(), true)),
                "/slow", Route.slow(request -> slowPage.join()),
                "/costly", Route.costly(request -> slowPage.join()),
                "/host", Route.quick(request -> Answer.text(200, request.header("host") + ' ' + request.query())),
                "/other", Route.slow(request -> Answer.text(200, request.query())));
        port = new HttpPort(
                "port", new InetSocketAddress(InetAddress.getAllByName(CLIENT_IP)[0], 0), routes, nowNs::get, log::add);
    }

    @AfterEach
    void close() {
        slowPage.cancel(false);
        CloseHelper.closeAll(sockets);
        port.close();
    }

    @Test
    void shouldEvictFromAddressWithMostConnections() throws IOException {
        final Socket oldest = send(OTHER_IP, "GET /livez HTTP/1.1\r\nHost: a\r\n");
        final Socket first = send(CLIENT_IP, "");
        for (int i = 0; i < HttpPort.MAX_IDLE + 50; i++) {
            send(CLIENT_IP, i % 2 == 0 ? "" : "GET /li");
        }

        assertThat(get("/livez")).endsWith("alive");
        assertThat(readToEnd(first)).isEmpty();
        oldest.getOutputStream().write('\n');
        assertThat(readToEnd(oldest)).endsWith("alive");
        assertThat(log).containsExactly("127.0.0.1 was disconnected: too many connections");
    }

    @Test
    void shouldDisconnectIdleClientsAndStalledReaders() throws IOException {
        final Socket idle = send(CLIENT_IP, "GET /livez HT");
        final Socket reader = beginLarge(CLIENT_IP);

        // The reader's socket may still be filling, which counts as reading.
        while (isOpen(reader)) {
            nowNs.addAndGet(Connection.IDLE_NS);
            assertThat(get("/livez")).endsWith("alive");
        }

        assertThat(readToEnd(idle)).isEmpty();
        assertThat(log.peek()).isEqualTo("127.0.0.1 was disconnected: too slow");
    }

    @Test
    void shouldLimitPendingResponsesToSlowReaders() throws IOException {
        final Socket other = beginLarge(OTHER_IP);
        final List<Socket> readers = new ArrayList<>();
        for (int i = 0; i < 2 * HttpPort.MAX_SENDING; i++) {
            readers.add(beginLarge(CLIENT_IP));
        }

        assertThat(get("/livez")).endsWith("alive");
        assertThat(readers.stream().filter(HttpPortTest::isOpen)).hasSize(HttpPort.MAX_SENDING - 1);
        assertThat(readToEnd(other).length()).isGreaterThan(LARGE_BYTES);
    }

    @Test
    void shouldNotQueueRequestsForCostlyPage() throws IOException {
        final Socket first = send(CLIENT_IP, "GET /costly HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(get("/livez")).endsWith("alive");

        assertThat(readToEnd(send(OTHER_IP, "GET /costly HTTP/1.1\r\nHost: a\r\n\r\n")))
                .startsWith("HTTP/1.1 503");

        slowPage.complete(Answer.text(200, "made"));
        assertThat(readToEnd(first)).endsWith("made");
        assertThat(get("/costly")).endsWith("made");
    }

    @Test
    void shouldLimitSlowPageQueuePerAddressAndInTotal() throws IOException {
        final List<Socket> waiting = new ArrayList<>();
        for (int i = 0; i < HttpPort.MAX_WAITING; i++) {
            final String from = "127.0.0." + (1 + i / HttpPort.MAX_WAITING_PER_ADDRESS);
            waiting.add(send(from, "GET /slow HTTP/1.1\r\nHost: a\r\n\r\n"));
            if (i == HttpPort.MAX_WAITING_PER_ADDRESS - 1) {
                assertThat(get("/livez")).endsWith("alive");
                assertThat(get("/slow")).startsWith("HTTP/1.1 503");
            }
        }

        assertThat(get("/other?made")).endsWith("made");
        assertThat(readToEnd(send("127.0.0.99", "GET /slow HTTP/1.1\r\nHost: a\r\n\r\n")))
                .startsWith("HTTP/1.1 503");
        slowPage.complete(Answer.text(200, "at last"));
        assertThat(waiting).allSatisfy(socket -> assertThat(readToEnd(socket)).endsWith("at last"));
    }

    @Test
    void shouldLogAbortedResponsesOnce() throws Exception {
        for (int i = 0; i < 3; i++) {
            beginLarge(CLIENT_IP).close();
        }

        assertThat(log.take())
                .startsWith("127.0.0.1 disconnected during the response: ")
                .hasLineCount(1);
        assertThat(get("/livez")).endsWith("alive");
        assertThat(log).isEmpty();
    }

    @Test
    void shouldReturn500AndLogIfHandlerFails() throws Exception {
        slowPage.completeExceptionally(new IllegalStateException("broken"));

        assertThat(get("/slow")).startsWith("HTTP/1.1 500");
        assertThat(log.take()).contains("/slow could not be generated", "broken");
    }

    @Test
    void shouldDecompressOnlyIfClientDoesNotAcceptGzip() throws IOException {
        final String plain =
                readToEnd(send(CLIENT_IP, "GET /large HTTP/1.1\r\nHost: a\r\nAccept-Encoding: gzip;q=0\r\n\r\n"));
        final String compressed =
                readToEnd(send(CLIENT_IP, "GET /large HTTP/1.1\r\nHost: a\r\nACCEPT-ENCODING: br, gzip\r\n\r\n"));

        assertThat(plain.substring(0, 200))
                .contains("Content-Length: " + LARGE_BYTES)
                .doesNotContain("gzip");
        assertThat(body(plain).length).isEqualTo(LARGE_BYTES);
        assertThat(compressed).contains("Content-Encoding: gzip", "Content-Length: " + body(compressed).length);
        assertThat(new GZIPInputStream(new ByteArrayInputStream(body(compressed))).readAllBytes().length)
                .isEqualTo(LARGE_BYTES);
    }

    @Test
    void shouldRejectMalformedRequests() throws IOException {
        for (final String malformed : List.of(
                "\n\nnonsense\n\n",
                "GET /livez HTTP/2.0\r\n\r\n",
                "GET http://local\0host/livez HTTP/1.1\r\nHost: a\r\n\r\n",
                "GET /livez?" + "a".repeat(9_000) + " HTTP/1.1\r\nHost: a\r\nA: " + "a".repeat(9_000) + "\r\n\r\n",
                "GET /livez\r\n\r\n",
                "GET /%zz HTTP/1.1\r\nHost: a\r\n\r\n",
                "GET /livez HTTP/1.1\r\nHost: a\r\nno colon\r\n\r\n",
                "GET /livez HTTP/1.1\r\nHost: a\r\nA: " + "a".repeat(Connection.MAX_HEAD_BYTES) + "\r\n\r\n")) {
            assertThat(readToEnd(send(CLIENT_IP, malformed))).startsWith("HTTP/1.1 400");
        }
        assertThat(readToEnd(send(CLIENT_IP, "POST /livez HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nno")))
                .startsWith("HTTP/1.1 200");
        assertThat(readToEnd(send(CLIENT_IP, "OPTIONS /livez HTTP/1.0\r\n\r\n")))
                .startsWith("HTTP/1.1 200");
        assertThat(readToEnd(send(CLIENT_IP, "HEAD /livez HTTP/1.0\n\n")))
                .contains("Content-Length: 5")
                .endsWith("\r\n\r\n");
        assertThat(log).isEmpty();
    }

    @Test
    void shouldRequireOneValidHost() throws IOException {
        for (final String head : List.of(
                "/livez HTTP/1.1",
                "/livez HTTP/1.2",
                "http://a/livez HTTP/1.1",
                "http:///livez HTTP/1.1\r\nHost: a",
                "http://user@a/livez HTTP/1.1\r\nHost: a",
                "http://a/livez HTTP/1.1\r\nHost: a b",
                "/livez HTTP/1.1\r\nHost: a\r\nhost: a",
                "/livez HTTP/1.0\r\nHost: a\r\nHost: b",
                "/livez HTTP/1.0\r\nHost: a b")) {
            assertThat(readToEnd(send(CLIENT_IP, "GET " + head + "\r\n\r\n")))
                    .as(head)
                    .startsWith("HTTP/1.1 400")
                    .containsIgnoringCase("host");
        }
        for (final String host : List.of("a, b", "a/b", "user@a", "a:b", "a:1:2", "::1", "[::1", "[1]", "[]", "a%2")) {
            assertThat(getWithHost(host)).as(host).startsWith("HTTP/1.1 400");
        }
        for (final String host : List.of(
                "",
                "A_b-1.example.",
                "a:",
                "127.0.0.1:1",
                "[::1]:1",
                "[::ffff:1.2.3.4]",
                "[v1.a]",
                "a%2D".repeat(3_000))) {
            assertThat(getWithHost(host)).as(host).startsWith("HTTP/1.1 200");
        }
    }

    private String getWithHost(final String host) throws IOException {
        return readToEnd(send(CLIENT_IP, "GET /livez HTTP/1.1\r\nHost: " + host + "\r\n\r\n"));
    }

    @Test
    void shouldAnswerATargetThatIsTooLongWith414() throws IOException {
        assertThat(get("/livez?" + "a".repeat(8_000))).startsWith("HTTP/1.1 200");
        assertThat(get("/livez?" + "a".repeat(Connection.MAX_HEAD_BYTES))).startsWith("HTTP/1.1 414");
    }

    @Test
    void shouldAnswerHeadWithTheHeadersOfGet() throws IOException {
        for (final String path : List.of("/livez", "/large", "/other?made", "/nothing")) {
            final String whole = get(path);
            final String head = readToEnd(send(CLIENT_IP, "HEAD " + path + " HTTP/1.1\r\nHost: a\r\n\r\n"));

            assertThat(head.replaceFirst("Date: .*", ""))
                    .isEqualTo(whole.substring(0, whole.indexOf("\r\n\r\n") + 4).replaceFirst("Date: .*", ""));
        }
    }

    @Test
    void shouldTakeTheHostOfAnAbsoluteTarget() throws IOException {
        assertThat(readToEnd(send(CLIENT_IP, "GET HTTP://named:1/host?a=b HTTP/1.1\r\nHost: other\r\n\r\n")))
                .endsWith("\r\nnamed:1 a=b");
        assertThat(readToEnd(send(CLIENT_IP, "GET /host?http://named/ HTTP/1.1\r\nHost: other\r\n\r\n")))
                .endsWith("\r\nother http://named/");
    }

    @Test
    void shouldAnswerAfterAHalfClose() throws IOException {
        final Socket slow = send(CLIENT_IP, "GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
        final Socket large = send(CLIENT_IP, "GET /large HTTP/1.1\r\nHost: a\r\n\r\n");
        final Socket unfinished = send(CLIENT_IP, "GET /livez HTTP/1.1\r\nHost: local");
        for (final Socket socket : List.of(slow, large, unfinished)) {
            socket.shutdownOutput();
        }

        assertThat(readToEnd(unfinished)).isEmpty();
        assertThat(body(readToEnd(large)).length).isEqualTo(LARGE_BYTES);
        slowPage.complete(Answer.text(200, "made"));
        assertThat(readToEnd(slow)).endsWith("made");
        assertThat(log).isEmpty();
    }

    @Test
    void shouldSetDateAndVaryHeaders() throws IOException {
        assertThat(List.of("/livez", "/nothing", "/%zz"))
                .allSatisfy(path -> assertThat(get(path))
                        .containsPattern("\r\nDate: \\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT\r\n")
                        .doesNotContain("Vary"));
        assertThat(List.of("gzip", "identity"))
                .allSatisfy(encoding -> assertThat(readToEnd(send(
                                CLIENT_IP,
                                "HEAD /large HTTP/1.1\r\nHost: a\r\nAccept-Encoding: " + encoding + "\r\n\r\n")))
                        .contains("\r\nVary: Accept-Encoding\r\n"));
    }

    @Test
    void shouldFreeItsPortWhetherOrNotItHasServed() throws IOException {
        final InetSocketAddress address = port.address();
        assertThat(get("/livez")).endsWith("alive");

        for (int i = 0; i < 3; i++) {
            port.close();
            port = new HttpPort("port", address, Map.of(), nowNs::get, log::add);
        }

        assertThat(get("/livez")).startsWith("HTTP/1.1 404");
        assertThat(log).isEmpty();
    }

    private String get(final String path) throws IOException {
        return readToEnd(send(CLIENT_IP, "GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n"));
    }

    /** Requests a response that is larger than the socket buffers, and reads only its first byte. */
    private Socket beginLarge(final String from) throws IOException {
        final Socket socket = send(from, "GET /large HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(socket.getInputStream().read()).isEqualTo('H');
        return socket;
    }

    private Socket send(final String from, final String text) throws IOException {
        final Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(128 << 10);
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(port.address());
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    /** Returns whether the connection is still open, by writing one byte, which fails after a reset. */
    private static boolean isOpen(final Socket socket) {
        try {
            socket.getOutputStream().write(0);
            return true;
        } catch (final IOException reset) {
            return false;
        }
    }

    private static String readToEnd(final Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (final SocketException reset) {
            return "";
        }
    }

    private static byte[] body(final String response) {
        return response.substring(response.indexOf("\r\n\r\n") + 4).getBytes(StandardCharsets.ISO_8859_1);
    }
}
