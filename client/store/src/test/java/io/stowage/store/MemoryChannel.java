package io.stowage.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** An open file or directory of a {@link MemoryDisk}. */
final class MemoryChannel extends FileChannel {
    final MemoryDisk.Inode file;
    private final MemoryDisk disk;
    private final String path;
    private long position;

    MemoryChannel(final MemoryDisk disk, final String path, final MemoryDisk.Inode file) {
        this.disk = disk;
        this.path = path;
        this.file = file;
    }

    private MemoryDisk disk() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        return disk;
    }

    @Override
    public int read(final ByteBuffer target, final long at) throws IOException {
        return disk().read(file, at, target);
    }

    @Override
    public int read(final ByteBuffer target) throws IOException {
        final int count = read(target, position);
        position += Math.max(count, 0);
        return count;
    }

    @Override
    public int write(final ByteBuffer source, final long at) throws IOException {
        final int count = source.remaining();
        disk().hook.before(MemoryDisk.Call.WRITE, path);
        disk.write(file, at, source);
        return count;
    }

    @Override
    public int write(final ByteBuffer source) throws IOException {
        final int count = write(source, position);
        position += count;
        return count;
    }

    @Override
    public long size() {
        synchronized (disk) {
            return file.cached.size;
        }
    }

    @Override
    public FileChannel truncate(final long size) throws IOException {
        if (size < size()) {
            disk().resize(file, size);
        }
        return this;
    }

    @Override
    public void force(final boolean metadata) throws IOException {
        disk().flush(path, file);
    }

    @Override
    public FileLock tryLock(final long at, final long size, final boolean isShared) {
        return new FileLock(this, at, size, isShared) {
            @Override
            public boolean isValid() {
                return isOpen();
            }

            @Override
            public void release() {
                throw new UnsupportedOperationException();
            }
        };
    }

    @Override
    protected void implCloseChannel() {
        synchronized (disk) {
            disk.channels.remove(this);
        }
    }

    @Override
    public long read(final ByteBuffer[] targets, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(final ByteBuffer[] sources, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long position() {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileChannel position(final long at) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(final long at, final long count, final WritableByteChannel target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(final ReadableByteChannel source, final long at, final long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(final MapMode mode, final long at, final long size) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(final long at, final long size, final boolean isShared) {
        throw new UnsupportedOperationException();
    }
}
