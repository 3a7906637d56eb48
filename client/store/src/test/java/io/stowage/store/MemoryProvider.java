package io.stowage.store;

import io.stowage.store.MemoryDisk.Call;
import io.stowage.store.MemoryDisk.Inode;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardOpenOption;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Routes the calls of {@code java.nio.file} that a storage makes to a {@link MemoryDisk}. */
final class MemoryProvider extends FileSystemProvider {
    private final MemoryDisk disk;
    private final FileSystem system = new MemoryFileSystem();

    MemoryProvider(final MemoryDisk disk) {
        this.disk = disk;
    }

    /** Returns a path of this disk, which leaves the handling of names to an ordinary one. */
    Path path(final Path plain) {
        return proxy(Path.class, (_, method, arguments) -> {
            if (method.getName().equals("getFileSystem")) {
                return system;
            }
            final Object result = method.invoke(plain, arguments);
            return result instanceof Path other ? path(other) : result;
        });
    }

    private static <T> T proxy(final Class<T> type, final InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private Inode find(final Path path) throws NoSuchFileException {
        synchronized (disk) {
            final Inode file =
                    disk.directories.contains(path.toString()) ? new Inode() : disk.names.get(path.toString());
            if (file == null) {
                throw new NoSuchFileException(path.toString());
            }
            return file;
        }
    }

    @Override
    public FileChannel newFileChannel(
            final Path path, final Set<? extends OpenOption> options, final FileAttribute<?>... attributes)
            throws IOException {
        synchronized (disk) {
            if (options.contains(StandardOpenOption.CREATE) && !disk.names.containsKey(path.toString())) {
                disk.name(path.toString(), new Inode());
            }
            final MemoryChannel channel = new MemoryChannel(disk, path.toString(), find(path));
            disk.channels.add(channel);
            return options.contains(StandardOpenOption.TRUNCATE_EXISTING) ? channel.truncate(0) : channel;
        }
    }

    @Override
    public SeekableByteChannel newByteChannel(
            final Path path, final Set<? extends OpenOption> options, final FileAttribute<?>... attributes)
            throws IOException {
        return newFileChannel(path, options);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(
            final Path directory, final DirectoryStream.Filter<? super Path> filter) {
        final List<Path> files;
        synchronized (disk) {
            files = disk.names.keySet().stream()
                    .map(Path::of)
                    .filter(file -> Path.of(directory.toString()).equals(file.getParent()))
                    .map(this::path)
                    .toList();
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return files.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void createDirectory(final Path directory, final FileAttribute<?>... attributes) {
        disk.directories.add(directory.toString());
    }

    @Override
    public void delete(final Path path) throws IOException {
        find(path);
        disk.hook.before(Call.RENAME_OR_DELETE, path.toString());
        disk.name(path.toString(), null);
    }

    @Override
    public void move(final Path source, final Path target, final CopyOption... options) throws IOException {
        disk.hook.before(Call.RENAME_OR_DELETE, source.toString());
        disk.name(target.toString(), find(source));
        disk.name(source.toString(), null);
    }

    @Override
    public void checkAccess(final Path path, final AccessMode... modes) throws IOException {
        find(path);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(
            final Path path, final Class<A> type, final LinkOption... options) throws IOException {
        final Inode file = find(path);
        return proxy(type, (_, method, _) -> switch (method.getName()) {
            case "fileKey" -> file;
            case "size" -> file.cached.size;
            case "isDirectory" -> disk.directories.contains(path.toString());
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    @Override
    public String getScheme() {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem newFileSystem(final URI uri, final Map<String, ?> environment) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(final URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path getPath(final URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void copy(final Path source, final Path target, final CopyOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isSameFile(final Path path, final Path other) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isHidden(final Path path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileStore getFileStore(final Path path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(
            final Path path, final Class<V> type, final LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, Object> readAttributes(final Path path, final String names, final LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(final Path path, final String name, final Object value, final LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    private final class MemoryFileSystem extends FileSystem {
        @Override
        public FileSystemProvider provider() {
            return MemoryProvider.this;
        }

        @Override
        public void close() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isOpen() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isReadOnly() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String getSeparator() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Iterable<Path> getRootDirectories() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Iterable<FileStore> getFileStores() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Set<String> supportedFileAttributeViews() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Path getPath(final String first, final String... more) {
            throw new UnsupportedOperationException();
        }

        @Override
        public PathMatcher getPathMatcher(final String pattern) {
            throw new UnsupportedOperationException();
        }

        @Override
        public UserPrincipalLookupService getUserPrincipalLookupService() {
            throw new UnsupportedOperationException();
        }

        @Override
        public WatchService newWatchService() {
            throw new UnsupportedOperationException();
        }
    }
}
