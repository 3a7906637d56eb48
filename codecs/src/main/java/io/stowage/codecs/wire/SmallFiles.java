package io.stowage.codecs.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads small text files whole. A large file is damaged or was named by mistake, and is refused before it exhausts the
 * memory. Every failure to decode names the file.
 */
public final class SmallFiles {
    /** The size of the largest file that is read. */
    public static final int MAX_BYTES = 1 << 20;

    private SmallFiles() {}

    /** Reads a file that Stowage has written, as UTF-8. */
    public static String read(final Path file) throws IOException {
        return decode(file, bytes(file), StandardCharsets.UTF_8);
    }

    /**
     * Reads secrets or PEM, which PowerShell copies as UTF-16. Applications read these files too, and the SDK does not
     * add a library to their dependencies for that. The byte-order mark of UTF-8 stays in the text.
     */
    public static String readCredentials(final Path file) throws IOException {
        final byte[] bytes = bytes(file);
        // UTF-16's mark begins with FE or FF, which UTF-8 never contains. The JDK takes the byte order from it.
        final boolean isMarked = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xFE;
        return requireText(file, decode(file, bytes, isMarked ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8));
    }

    /** Reads a file's bytes. */
    public static byte[] bytes(final Path file) throws IOException {
        // A pipe or device has no size to check first.
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new FileSystemException(file.toString(), null, "it exceeds the limit of 1 MiB");
            }
            return bytes;
        }
    }

    /** Returns a file's text, unless it contains NUL. That is valid UTF-8, but a parser would make names of it. */
    public static String requireText(final Path file, final String text) throws IOException {
        if (text.indexOf(0) >= 0) {
            throw new FileSystemException(file.toString(), null, FileErrors.NOT_TEXT);
        }
        return text;
    }

    private static String decode(final Path file, final byte[] bytes, final Charset charset) throws IOException {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (final CharacterCodingException e) {
            throw new FileSystemException(file.toString(), null, FileErrors.NOT_TEXT);
        }
    }
}
