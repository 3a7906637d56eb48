package io.stowage.codecs.wire;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A reader for hand-edited text that detects UTF-8 or UTF-16, with or without a byte-order mark. Invalid bytes cause an
 * error with the line number, because guessing a code page could silently alter names. It returns the available input
 * without waiting for more, so it also suits standard input. Not thread-safe.
 */
public final class TextReader extends Reader {
    /** The maximum number of characters in a file passed to {@link #read(Path)}. */
    public static final int MAX_CHARACTERS = 1 << 20;

    private static final int BUFFER_BYTES = 8_192;
    private static final int PART_CHARACTERS = 512;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private final InputStream in;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private boolean isBegun;
    private boolean isAtEnd;
    private int line = 1;

    private TextReader(final InputStream in) {
        this.in = in;
    }

    /**
     * Creates a reader that detects a stream's encoding.
     *
     * @param in the stream, which is closed with the reader.
     * @return a reader that throws on invalid bytes, with their line number.
     */
    public static BufferedReader of(final InputStream in) {
        // The buffer guarantees space for both halves of a surrogate pair.
        return new BufferedReader(new TextReader(in));
    }

    /**
     * Reads a small text file completely. A large file was probably named by mistake, and is refused before it exhausts
     * the memory.
     *
     * @return the text, with all line endings converted to {@code \n}.
     * @throws IOException if the file cannot be read, is not valid text, or is longer than {@link #MAX_CHARACTERS}.
     */
    public static String read(final Path file) throws IOException {
        // Don't rely on the file size: a pipe or device has none.
        final StringBuilder text = new StringBuilder();
        final char[] part = new char[PART_CHARACTERS];
        try (Reader reader = new TextReader(Files.newInputStream(file))) {
            for (int count = reader.read(part); count >= 0; count = reader.read(part)) {
                if (text.append(part, 0, count).length() > MAX_CHARACTERS) {
                    throw new IOException("it exceeds the limit of 1 MiB");
                }
            }
        }
        return text.toString().replace("\r\n", "\n").replace('\r', '\n');
    }

    @Override
    public int read(final char[] target, final int offset, final int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        begin();
        final CharBuffer chars = CharBuffer.wrap(target, offset, length).slice();
        while (true) {
            final CoderResult result = decoder.decode(bytes, chars, isAtEnd);
            final int count = chars.position();
            if (count > 0) {
                // Return the valid characters first; the next call reports any error that follows them.
                countLines(target, offset, count);
                return count;
            }
            if (result.isError()) {
                throw new IOException("line " + line + " is not in UTF-8; save the text as UTF-8");
            }
            if (isAtEnd) {
                return -1;
            }
            fill();
        }
    }

    @Override
    public boolean ready() throws IOException {
        return bytes.hasRemaining() || in.available() > 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** Detects the encoding and skips any byte-order mark, on the first call only. */
    private void begin() throws IOException {
        if (isBegun) {
            return;
        }
        isBegun = true;
        do {
            fill();
        } while (!isAtEnd && needsMoreBytes());
        decoder = charset().newDecoder();
        if (isMark(StandardCharsets.UTF_8) || isMark(decoder.charset())) {
            bytes.position(encoded(decoder.charset()).length);
        }
    }

    /**
     * Returns whether more bytes are needed to detect the encoding. A lone newline is enough, so that an empty line of
     * interactive input does not block.
     */
    private boolean needsMoreBytes() {
        return switch (bytes.remaining()) {
            case 0 -> true;
            case 1 -> at(0) != '\n';
            case 2 -> at(0) == 0xEF && at(1) == 0xBB;
            default -> false;
        };
    }

    /**
     * Detects the encoding from the first two bytes. The first character of any expected input is ASCII, so an adjacent
     * zero byte indicates UTF-16 even without a byte-order mark.
     */
    private Charset charset() {
        if (isMark(StandardCharsets.UTF_16LE) || (at(0) > 0 && at(1) == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return isMark(StandardCharsets.UTF_16BE) || (at(0) == 0 && at(1) > 0)
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }

    private boolean isMark(final Charset charset) {
        final byte[] mark = encoded(charset);
        return bytes.remaining() >= mark.length
                && bytes.slice(bytes.position(), mark.length).equals(ByteBuffer.wrap(mark));
    }

    private static byte[] encoded(final Charset charset) {
        return String.valueOf(BYTE_ORDER_MARK).getBytes(charset);
    }

    /** Returns the unsigned value of a buffered byte, or -1 if the index is past the end. */
    private int at(final int index) {
        return index < bytes.remaining() ? Byte.toUnsignedInt(bytes.get(bytes.position() + index)) : -1;
    }

    private void fill() throws IOException {
        bytes.compact();
        final int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
        if (count < 0) {
            isAtEnd = true;
        } else {
            bytes.position(bytes.position() + count);
        }
        bytes.flip();
    }

    private void countLines(final char[] target, final int offset, final int count) {
        for (int i = offset; i < offset + count; i++) {
            line += target[i] == '\n' ? 1 : 0;
        }
    }
}
