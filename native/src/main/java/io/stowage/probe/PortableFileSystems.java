package io.stowage.probe;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads file system information through the JVM, for platforms other than Linux. It provides sizes and types, but not
 * the backing devices.
 */
final class PortableFileSystems {
    private PortableFileSystems() {}

    /** Returns the file system of each readable root directory ({@code /}, or each drive). */
    static List<FileSystemReport> mounted() {
        final List<FileSystemReport> reports = new ArrayList<>();
        for (final Path root : FileSystems.getDefault().getRootDirectories()) {
            // A drive without a medium has no file system to report.
            ReadingSource.readingOf(() -> of(root)).toOptional().ifPresent(reports::add);
        }
        return List.copyOf(reports);
    }

    /**
     * Returns the file system that holds a path. Its kind cannot be determined, and is always
     * {@link FileSystemKind#LOCAL}.
     *
     * @throws IOException if the path does not exist
     */
    static FileSystemReport of(final Path path) throws IOException {
        final Path realPath = path.toRealPath();
        final FileStore store = Files.getFileStore(realPath);
        Path mountPoint = realPath;
        for (Path parent = realPath.getParent();
                parent != null && Files.getFileStore(parent).equals(store);
                parent = parent.getParent()) {
            mountPoint = parent;
        }
        return new FileSystemReport(
                mountPoint,
                store.name(),
                "",
                store.type(),
                FileSystemKind.LOCAL,
                store.isReadOnly(),
                ReadingSource.readingOf(() -> new FileSystemSpace(
                        saturated(store.getTotalSpace()),
                        saturated(store.getUnallocatedSpace()),
                        saturated(store.getUsableSpace()),
                        0,
                        0)));
    }

    // Converts a negative size, which the JVM returns on overflow, to Long.MAX_VALUE.
    private static long saturated(final long bytes) {
        return bytes < 0 ? Long.MAX_VALUE : bytes;
    }
}
