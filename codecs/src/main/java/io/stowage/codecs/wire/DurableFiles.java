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

/** Writes small files so that they survive a power loss. Public only for Stowage's own modules; not part of the SDK. Thread-safe. */
public final class DurableFiles {
    private static final String TEMPORARY_SUFFIX = ".next";

    private DurableFiles() {}

    /**
     * Writes text as UTF-8, and flushes the file and its directory. An existing file is overwritten in place; use
     * {@link #replace} if readers must never see a partial file.
     *
     * @param creation {@code CREATE} if the file may exist, {@code CREATE_NEW} if it must not.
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
        forceParent(file);
    }

    /**
     * Replaces a file's content atomically and durably, by writing the text as UTF-8 to a temporary file and renaming
     * that. If the write fails, the old file remains.
     */
    public static void replace(final Path file, final CharSequence text) throws IOException {
        final Path unfinished = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        write(unfinished, text, StandardOpenOption.CREATE);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        forceParent(file);
    }

    /** Calls {@link #replace} unless the file already has this content. */
    public static void replaceIfChanged(final Path file, final CharSequence text) throws IOException {
        if (!Files.exists(file) || !SmallFiles.read(file).contentEquals(text)) {
            replace(file, text);
        }
    }

    /** Flushes a directory, which makes the creation or renaming of its files durable. */
    public static void forceDirectory(final Path directory) throws IOException {
        try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    /** Flushes a file, or a directory and everything in it, to disk, and then its parent directory. */
    public static void forceTree(final Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (final Path path : paths.toList()) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                    channel.force(true);
                }
            }
        }
        forceParent(root);
    }

    private static void forceParent(final Path file) throws IOException {
        final Path directory = file.toAbsolutePath().getParent();
        if (directory != null) {
            forceDirectory(directory);
        }
    }
}
