package io.stowage.store;

import io.stowage.codecs.wire.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The file that names a directory's format. It keeps a storage from taking foreign segments for damaged or missing. */
final class StorageFormat {
    private static final String FILE = "store-format";
    private static final String CURRENT = "stowage-store 1\n";

    private StorageFormat() {}

    /** Throws unless a directory has this format, or no segments at all. It changes nothing. */
    static void check(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new NoSuchFileException(directory.toString(), null, "no such directory; is its disk mounted?");
        }
        // The tutorial of release 0.8 kept its segments here.
        refuseSegmentsIn(directory);
        final Path file = directory.resolve(FILE);
        if (Files.notExists(file)) {
            refuseSegmentsIn(directory.resolve("thick"));
            refuseSegmentsIn(directory.resolve("thin"));
        } else if (!CURRENT.equals(Files.readString(file, StandardCharsets.ISO_8859_1))) {
            throw new IOException(file + " does not say \"" + CURRENT.strip()
                    + "\": it is damaged, or the directory needs a newer version of stowage-store");
        }
    }

    /** Marks a directory that has passed the check. */
    static void mark(final Path directory) throws IOException {
        if (Files.notExists(directory.resolve(FILE))) {
            DurableFiles.replace(directory.resolve(FILE), CURRENT);
        }
    }

    private static void refuseSegmentsIn(final Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            final Optional<Path> segment =
                    files.filter(file -> SegmentName.of(file) != null).findFirst();
            if (segment.isPresent()) {
                throw new IOException(segment.get() + " is a segment in another format. Start the daemon that wrote it,"
                        + " move its data away with `stowage chunk remove ID --wait`, and then use an empty directory");
            }
        }
    }
}
