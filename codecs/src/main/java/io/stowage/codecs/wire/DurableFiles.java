package io.stowage.codecs.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** Small files that are still there after a loss of power. Any thread. */
public final class DurableFiles {
    private static final String UNFINISHED = ".next";

    private DurableFiles() {}

    /**
     * Writes a text in UTF-8, and makes it and the name of the file durable. A file that is there is written over: whoever must never see
     * half of it calls {@link #replace}.
     *
     * @param creation {@code CREATE}: whether it is there or not; {@code CREATE_NEW}: it must not be there.
     * @throws IOException if that fails.
     */
    public static void write(final Path file, final CharSequence text, final StandardOpenOption creation)
            throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, creation, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            final ByteBuffer bytes = StandardCharsets.UTF_8.encode(text.toString());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        forceName(file);
    }

    /**
     * Puts a text in UTF-8 in place of what a file says, durably. It is written whole beside the file and renamed: nobody finds half of it,
     * and where it fails the one before is still there.
     *
     * @throws IOException if that fails.
     */
    public static void replace(final Path file, final CharSequence text) throws IOException {
        final Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        write(unfinished, text, StandardOpenOption.CREATE);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        forceName(file);
    }

    /** As {@link #replace}, unless the file says the same already. */
    public static void keep(final Path file, final CharSequence text) throws IOException {
        if (!Files.exists(file) || !TextReader.read(file).contentEquals(text)) {
            replace(file, text);
        }
    }

    /**
     * Makes the names in a folder durable: a new or renamed file is not, before its folder was forced.
     *
     * @throws IOException if that fails.
     */
    public static void forceFolder(final Path folder) throws IOException {
        try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    /** Flushes a file, or a directory and everything in it. */
    public static void forceTree(final Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (final Path path : paths.toList()) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                    channel.force(true);
                }
            }
        }
        forceName(root);
    }

    private static void forceName(final Path file) throws IOException {
        final Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            forceFolder(folder);
        }
    }
}
