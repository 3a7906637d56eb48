package io.stowage.server.http;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** What a request is answered with. A large page is kept compressed, and unpacked piece by piece for a caller that wants it plain. */
public final class Answer {
    private final int code;
    private final String contentType;
    private final byte[] body;
    private final boolean isGzip;
    private final String headers;

    /** The body is not copied. */
    public Answer(final int code, final String contentType, final byte[] body, final boolean isGzip) {
        this(code, contentType, body, isGzip, "");
    }

    private Answer(
            final int code, final String contentType, final byte[] body, final boolean isGzip, final String headers) {
        this.headers = headers;
        this.code = code;
        this.contentType = contentType;
        this.body = body;
        this.isGzip = isGzip;
    }

    /** Of plain text. */
    public static Answer text(final int code, final String text) {
        return new Answer(code, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8), false);
    }

    /** Of a text, which it keeps compressed. */
    public static Answer compressed(final int code, final String contentType, final String text) {
        final ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (GZIPOutputStream stream = new GZIPOutputStream(body)) {
            stream.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Answer(code, contentType, body.toByteArray(), true);
    }

    /** The same with a further header, whose value must not come from a caller. */
    public Answer with(final String name, final String value) {
        return new Answer(code, contentType, body, isGzip, headers + name + ": " + value + "\r\n");
    }

    /** Head and body as they are sent; the request is null where it could not be read. */
    InputStream open(final @Nullable Request request) throws IOException {
        final boolean unpacks = isGzip && (request == null || !request.acceptsGzip());
        final String head = "HTTP/1.1 " + code + ' ' + phrase() + "\r\n"
                + "Content-Type: " + contentType + "\r\n"
                + "Content-Length: " + (unpacks ? unpackedLength() : body.length) + "\r\n"
                + (isGzip && !unpacks ? "Content-Encoding: gzip\r\n" : "")
                + headers
                + "Allow: GET, HEAD\r\n"
                + "Connection: close\r\n\r\n";
        final InputStream start = new ByteArrayInputStream(head.getBytes(StandardCharsets.ISO_8859_1));
        if (request != null && request.isHead()) {
            return start;
        }
        final InputStream rest = new ByteArrayInputStream(body);
        return new SequenceInputStream(start, unpacks ? new GZIPInputStream(rest) : rest);
    }

    /** The last four bytes of gzip tell it. */
    private long unpackedLength() {
        return Integer.toUnsignedLong(
                ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).getInt(body.length - Integer.BYTES));
    }

    private String phrase() {
        return switch (code) {
            case 200 -> "OK";
            case 400 -> "Bad Request";
            case 403 -> "Forbidden";
            case 404 -> "Not Found";
            case 500 -> "Internal Server Error";
            case 503 -> "Service Unavailable";
            default -> "";
        };
    }
}
