package io.stowage.server.session;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.SecretsReader;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Set;

/** Reads and writes the secrets file, whose format {@link SecretsReader} describes. */
public final class SecretsFile {
    private static final Set<PosixFilePermission> OWNER_ONLY =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private SecretsFile() {}

    /**
     * Reads a secrets file.
     *
     * @throws ServerException if it is missing, readable by other users, or malformed; the message says what to do.
     */
    public static Secrets read(final Path file) {
        try {
            return Secrets.byOwner(SecretsReader.read(file));
        } catch (final IOException e) {
            throw new ServerException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Writes secrets into a new file that only its owner may read.
     *
     * @param file to be created; an existing one is never replaced.
     * @throws ServerException if the file exists or cannot be written; the message says what to do.
     */
    public static void write(final Path file, final Secrets secrets) {
        final StringBuilder text = new StringBuilder("# Anyone who can read a secret can act as its owner.\n");
        secrets.byOwner()
                .forEach((owner, each) -> each.forEach(secret -> text.append(owner)
                        .append('=')
                        .append(HexFormat.of().formatHex(secret))
                        .append('\n')));
        try {
            if (isPosix(file)) {
                // Set the permissions on creation, so that no other user can open the file before it is written.
                Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
            } else {
                Files.createFile(file);
            }
            DurableFiles.write(file, text, StandardOpenOption.CREATE);
        } catch (final FileAlreadyExistsException e) {
            throw new ServerException(
                    "the secrets file " + file + " exists already; remove it first if its secrets are to change", e);
        } catch (final IOException e) {
            throw new ServerException("cannot write the secrets file " + file + ": " + FileErrors.describe(e, file), e);
        }
    }

    private static boolean isPosix(final Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
