package io.stowage.api;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A minimal HTTPS client for a local listener. It sends exactly the given bytes, so that tests can send malformed or
 * partial requests.
 */
final class RawHttpsClient implements AutoCloseable {
    private static final Pattern NEEDS_KEY =
            Pattern.compile("reserveFor|freeFor|spaceDelta|updateProvision|removeExtents");

    private static final int TIMEOUT_MS = 120_000;
    private static final int RECEIVE_BUFFER_BYTES = 4_096;

    private final Socket socket;
    private final InputStream in;

    record Response(int status, Map<String, String> headers, String body) {
        JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }

        /** Returns the HTTP status and the result code, such as {@code 409 FENCED}. */
        String statusAndResult() {
            return status + " " + json().get("result").stringValue();
        }

        /**
         * Returns the HTTP status and the error message, such as {@code 400 the body is empty}. Uses the whole body if
         * there is no message.
         */
        String statusAndMessage() {
            return status + " " + json().path("message").stringValue(body);
        }
    }

    RawHttpsClient(final SSLContext tls, final int port) {
        try {
            socket = tls.getSocketFactory().createSocket();
            socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            in = new BufferedInputStream(socket.getInputStream());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the request line and headers, including the terminating empty line. */
    static String head(final String methodAndPath, final String... headers) {
        final StringBuilder head = new StringBuilder(methodAndPath + " HTTP/1.1\r\nHost: localhost\r\n");
        for (final String header : headers) {
            head.append(header).append("\r\n");
        }
        return head + "\r\n";
    }

    RawHttpsClient sendPost(final byte[] body, final String... headers) {
        return sendPost("/v1", body, headers);
    }

    /** Adds a new Idempotency-Key if the command needs one, and the headers have none. */
    RawHttpsClient sendPost(final String path, final byte[] body, final String... headers) {
        final List<String> all = new ArrayList<>(List.of(headers));
        if (NEEDS_KEY.matcher(path + new String(body, StandardCharsets.UTF_8)).find()
                && all.stream().noneMatch(header -> header.startsWith("Idempotency-Key"))) {
            all.add("Idempotency-Key: " + UUID.randomUUID());
        }
        return sendExactly(path, body, all.toArray(String[]::new));
    }

    Response postWithoutKey(final String line, final String... headers) {
        return sendExactly("/v1", line.getBytes(StandardCharsets.UTF_8), headers)
                .read();
    }

    private RawHttpsClient sendExactly(final String path, final byte[] body, final String... headers) {
        final String head = head("POST " + path, headers);
        return send(head.substring(0, head.length() - 2) + "Content-Length: " + body.length + "\r\n\r\n")
                .send(body);
    }

    Response post(final String line, final String... headers) {
        return sendPost(line.getBytes(StandardCharsets.UTF_8), headers).read();
    }

    Response postTo(final String path, final String body, final String... headers) {
        return sendPost(path, body.getBytes(StandardCharsets.UTF_8), headers).read();
    }

    Response get(final String path, final String... headers) {
        return send(head("GET " + path, headers)).read();
    }

    RawHttpsClient send(final String text) {
        return send(text.getBytes(StandardCharsets.UTF_8));
    }

    RawHttpsClient send(final byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            return this;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends close_notify and FIN, but keeps the connection open for reading. */
    RawHttpsClient halfClose() {
        try {
            socket.shutdownOutput();
            return this;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Response read() {
        return read(true);
    }

    Response read(final boolean hasBody) {
        try {
            final int status = Integer.parseInt(line().split(" ", -1)[1]);
            final Map<String, String> headers = new HashMap<>();
            for (String line = line(); !line.isEmpty(); line = line()) {
                final String[] parts = line.split(": ", 2);
                headers.put(parts[0].toLowerCase(Locale.ROOT), parts[1]);
            }
            final byte[] body = new byte[hasBody ? Integer.parseInt(headers.getOrDefault("content-length", "0")) : 0];
            new DataInputStream(in).readFully(body);
            return new Response(status, headers, new String(body, StandardCharsets.UTF_8));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the server, and returns true if it closes the connection, or false if it sends data instead. */
    boolean closesWithoutData() {
        try {
            return in.read() < 0;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String line() throws IOException {
        final ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int read = in.read(); read != '\n'; read = in.read()) {
            if (read < 0) {
                throw new EOFException("the listener closed the connection");
            }
            line.write(read);
        }
        return line.toString(StandardCharsets.UTF_8).strip();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
