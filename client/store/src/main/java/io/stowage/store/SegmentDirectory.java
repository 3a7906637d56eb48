package io.stowage.store;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.stowage.codecs.Provision;
import io.stowage.codecs.wire.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds, creates and deletes the files of a storage. Thin segments are in {@code thin}, where the agent measures them. */
final class SegmentDirectory implements Closeable {
    static final List<Provision> PROVISIONS = List.of(Provision.THICK, Provision.THIN);

    private final Path root;
    private final DirectoryLock lock;

    SegmentDirectory(final Path root) throws IOException {
        this.root = root;
        StorageFormat.check(root);
        lock = new DirectoryLock(root.resolve("store-lock"));
        try {
            StorageFormat.mark(root);
            for (final Provision provision : PROVISIONS) {
                Files.createDirectories(subdirectory(provision));
            }
        } catch (final IOException | RuntimeException failure) {
            lock.close();
            throw failure;
        }
    }

    boolean isOnRealDisk() {
        return root.getFileSystem().provider().equals(FileSystems.getDefault().provider());
    }

    Journal openJournal() throws IOException {
        lock.verify();
        return new Journal(root.resolve("store-journal"));
    }

    Path path(final SegmentName name, final Provision provision) {
        return subdirectory(provision).resolve(name.toString());
    }

    /** Returns null if the segment does not exist. */
    @Nullable
    FileChannel open(final SegmentName name, final OpenOption... options) throws IOException {
        lock.verify();
        // An exception would cost each request for a thin segment more than these two calls.
        final boolean isOnlyThin =
                Files.exists(path(name, Provision.THIN)) && !Files.exists(path(name, Provision.THICK));
        for (final Provision provision : isOnlyThin ? PROVISIONS.reversed() : PROVISIONS) {
            try {
                return FileChannel.open(path(name, provision), options);
            } catch (final NoSuchFileException _) {
                // It may have the other provision.
            }
        }
        return null;
    }

    FileChannel openExisting(final SegmentName name, final OpenOption... options) throws IOException {
        final FileChannel file = open(name, options);
        if (file == null) {
            throw new IOException("there is no segment " + name + " in " + root);
        }
        return file;
    }

    /** Returns null if the segment does not exist, or its header is damaged. */
    @Nullable
    SegmentHeader findHeader(final SegmentName name) throws IOException {
        try (FileChannel file = open(name, READ)) {
            return file == null ? null : SegmentHeader.read(file, name);
        }
    }

    /** Creates a file that has a segment's space, but no header yet. It replaces one without a valid header. */
    void create(final SegmentHeader empty) throws IOException {
        lock.verify();
        final Path path = path(empty.name(), empty.provision());
        for (final Provision provision : PROVISIONS) {
            // A thick file is overwritten, so that nobody else can take its space meanwhile.
            if (provision == Provision.THIN || empty.provision() == Provision.THIN) {
                Files.deleteIfExists(path(empty.name(), provision));
            }
        }
        final long fileBytes = SegmentLayout.fileBytes(empty.thickBytes());
        try (FileChannel file = FileChannel.open(path, CREATE, WRITE)) {
            file.truncate(fileBytes);
            Blocks.allocate(file, 0, empty.allocatedBytes());
            Blocks.allocate(file, SegmentLayout.HEADER_BYTES, fileBytes);
            file.force(true);
        } catch (final IOException failure) {
            try {
                delete(empty.name());
            } catch (final IOException also) {
                failure.addSuppressed(also);
            }
            throw failure;
        }
        flushSubdirectories();
    }

    /** Does nothing but flush if an earlier attempt has moved the file. */
    void moveToThin(final SegmentName name) throws IOException {
        lock.verify();
        if (Files.exists(path(name, Provision.THICK))) {
            Files.move(path(name, Provision.THICK), path(name, Provision.THIN), StandardCopyOption.ATOMIC_MOVE);
        }
        flushSubdirectories();
    }

    /** Flushes even if the file is absent, because an earlier attempt may have failed after removing it. */
    void delete(final SegmentName name) throws IOException {
        lock.verify();
        for (final Provision provision : PROVISIONS) {
            Files.deleteIfExists(path(name, provision));
        }
        flushSubdirectories();
    }

    Set<SegmentName> names(final List<Provision> provisions) throws IOException {
        lock.verify();
        final Set<SegmentName> names = new LinkedHashSet<>();
        for (final Provision provision : provisions) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(subdirectory(provision))) {
                for (final Path file : files) {
                    final SegmentName name = SegmentName.of(file);
                    if (name != null) {
                        names.add(name);
                    }
                }
            } catch (final DirectoryIteratorException failure) {
                throw new IOException("cannot list " + subdirectory(provision), failure);
            }
        }
        return names;
    }

    /** Makes the names of all files durable. */
    void flush() throws IOException {
        flushSubdirectories();
        DurableFiles.forceDirectory(root);
    }

    private void flushSubdirectories() throws IOException {
        for (final Provision provision : PROVISIONS) {
            DurableFiles.forceDirectory(subdirectory(provision));
        }
    }

    private Path subdirectory(final Provision provision) {
        return root.resolve(provision == Provision.THICK ? "thick" : "thin");
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
