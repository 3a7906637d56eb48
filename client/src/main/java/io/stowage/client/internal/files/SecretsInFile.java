package io.stowage.client.internal.files;

import io.stowage.client.StowageException;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SecretsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Supplies role secrets from a file, which is checked again for each new session so that secrets can be rotated without
 * a restart. The contents of an unchanged file are cached briefly, so that thousands of clients that connect at once
 * share one read.
 */
@SuppressWarnings("doclint:missing")
public final class SecretsInFile {
    private static final byte[] NONE = {};

    /**
     * A file modified more recently than this is not cached, because it could change again without getting a new
     * timestamp.
     */
    private static final long SETTLED_MS = 2_000;

    /** The maximum age of cached contents, even if the file's attributes are unchanged. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Map<Path, CachedRead> CACHE = new ConcurrentHashMap<>();

    private record Version(@Nullable Object inode, FileTime written, long size, Set<PosixFilePermission> mode) {}

    private record CachedRead(Version version, long atNs, Map<String, List<byte[]>> secrets) {}

    private final Path file;
    private Map<String, List<byte[]>> last;

    public SecretsInFile(final Path file) {
        this.file = file;
        try {
            last = read(file);
        } catch (final IOException e) {
            throw new StowageException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the first secret of a role, or an empty array if it has none. If the file cannot be read now, for example
     * because it is being rewritten, uses its last readable contents.
     */
    public byte[] of(final Role role) {
        try {
            last = read(file);
        } catch (final IOException halfWritten) {
            return firstOf(role);
        }
        return firstOf(role);
    }

    public void require(final Role role) {
        if (firstOf(role).length == 0) {
            throw new StowageException("the secrets file " + file + " has no secret for " + role
                    + "; 'stowage init' writes a file for each kind of machine");
        }
    }

    private static Map<String, List<byte[]>> read(final Path file) throws IOException {
        final Version version = settledVersion(file);
        final CachedRead shared = CACHE.get(file);
        if (shared != null && shared.version().equals(version) && System.nanoTime() - shared.atNs() < FRESH_NS) {
            return shared.secrets();
        }
        final Map<String, List<byte[]>> secrets = SecretsReader.read(file);
        if (version != null) {
            CACHE.put(file, new CachedRead(version, System.nanoTime(), secrets));
        }
        return secrets;
    }

    /**
     * Returns the attributes that identify the file's current contents. Returns null if they might not reveal a change:
     * if the file was modified in the last two seconds, or is not a regular file, or its attributes cannot be read.
     */
    private static @Nullable Version settledVersion(final Path file) {
        try {
            final PosixFileAttributes now = Files.readAttributes(file, PosixFileAttributes.class);
            final FileTime written = now.lastModifiedTime();
            return now.isRegularFile() && System.currentTimeMillis() - written.toMillis() > SETTLED_MS
                    ? new Version(now.fileKey(), written, now.size(), now.permissions())
                    : null;
        } catch (final IOException | UnsupportedOperationException unknown) {
            return null;
        }
    }

    private byte[] firstOf(final Role role) {
        final List<byte[]> secrets = last.get(role.name());
        return secrets == null ? NONE : secrets.getFirst();
    }
}
