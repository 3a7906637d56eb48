package io.stowage.common.text;

import io.stowage.codecs.wire.SmallFiles;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Reads text that people have saved: UTF-8, or UTF-16 if a byte-order mark says so. Invalid bytes cause a {@link
 * CharacterCodingException}, because replacing them could alter names unnoticed.
 */
public final class SavedText {
    private SavedText() {}

    /** Returns a reader of a stream. It waits for the first three bytes, which may be a mark. */
    public static BufferedReader reader(final InputStream in) throws IOException {
        final BOMInputStream bytes = BOMInputStream.builder()
                .setInputStream(in)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        final Charset charset = bytes.hasBOM() ? Charset.forName(bytes.getBOMCharsetName()) : StandardCharsets.UTF_8;
        return new BufferedReader(new InputStreamReader(bytes, charset.newDecoder()));
    }

    /** Opens a file of any size. */
    public static BufferedReader open(final Path file) throws IOException {
        final InputStream in = Files.newInputStream(file);
        try {
            return reader(in);
        } catch (final IOException e) {
            in.close();
            throw e;
        }
    }

    /** Reads a {@linkplain SmallFiles small file} whole, with every line ending as {@code \n}. */
    public static String read(final Path file) throws IOException {
        try (Reader reader = reader(new ByteArrayInputStream(SmallFiles.bytes(file)))) {
            return SmallFiles.requireText(file, reader.readAllAsString())
                    .replace("\r\n", "\n")
                    .replace('\r', '\n');
        }
    }
}
