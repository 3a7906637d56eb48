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
 * Reads text that people and their editors wrote: UTF-8, or UTF-16 as Windows saves it, with a byte-order mark or without. Bytes that
 * are neither are refused with the number of their line: guessing a code page would change names in silence. Hands on what has
 * arrived without waiting for more, so that it serves standard input too. Not thread-safe.
 */
public final class TextReader extends Reader {
    /** The most that a small file may hold. */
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
     * Reads a stream.
     *
     * @param in of bytes; closed with the reader.
     * @return reader that fails at a line that is no text, and says which.
     */
    public static BufferedReader of(final InputStream in) {
        // Its buffer always has room for the two halves of a character beyond the first 65,536.
        return new BufferedReader(new TextReader(in));
    }

    /**
     * Reads a small file. One that holds much is another file by mistake, and is refused before it fills the memory.
     *
     * @return its text, with {@code \n} as the end of each line.
     * @throws IOException if it cannot be read, is no text or has more than {@link #MAX_CHARACTERS}, saying why.
     */
    public static String read(final Path file) throws IOException {
        // Its length is not asked for: a pipe or a device has none.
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
                // A fault behind them is found again by the next call.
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

    /** Finds out how the text is written, and steps over its byte-order mark. */
    private void begin() throws IOException {
        if (isBegun) {
            return;
        }
        isBegun = true;
        do {
            fill();
        } while (!isAtEnd && isBeginOfMark());
        decoder = charset().newDecoder();
        if (isMark(StandardCharsets.UTF_8) || isMark(decoder.charset())) {
            bytes.position(encoded(decoder.charset()).length);
        }
    }

    /** More bytes are waited for only where those that came say too little; an empty line is an answer by itself. */
    private boolean isBeginOfMark() {
        return switch (bytes.remaining()) {
            case 0 -> true;
            case 1 -> at(0) != '\n';
            case 2 -> at(0) == 0xEF && at(1) == 0xBB;
            default -> false;
        };
    }

    /** Of what we read the first character is in ASCII, so that a zero beside it tells UTF-16. */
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

    /** A byte as a number, -1 behind the last. */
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
