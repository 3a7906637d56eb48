package io.stowage.tools.settings;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.Key;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Protects a data directory in which no server has run. */
public final class NewDirectory {
    private static final Set<String> WITHOUT_CONTENT = Set.of(StartupLock.FILE, "lost+found");

    /** The mode bit of directories such as {@code /tmp}. */
    private static final int STICKY = 0x200;

    private NewDirectory() {}

    /** Returns whether no server or member has run in a directory. */
    public static boolean isNew(final Path directory) {
        return !HostDirectory.hasServerState(directory)
                && !HostDirectory.hasClusterState(directory)
                && HostDirectory.memberNumber(directory).isEmpty();
    }

    /** Returns whether a server would start without secrets. */
    public static boolean lacksSecrets(final Settings settings, final Path directory) {
        return settings.string(Key.SERVER_SECRETS_FILE).isEmpty() && !ServerSettings.expectsSecrets(directory);
    }

    /**
     * Closes a directory that was made for the server, as by {@code mkdir}, to other users. A directory that may have
     * other uses stays as it is, and the server warns about it.
     */
    public static void makePrivate(final Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            final List<String> names =
                    files.map(file -> file.getFileName().toString()).toList();
            final boolean isDedicated = names.contains(Settings.FILE) || WITHOUT_CONTENT.containsAll(names);
            final boolean isShared = ((int) Files.getAttribute(directory, "unix:mode") & STICKY) != 0;
            if (isDedicated && !isShared && OwnerOnly.isAccessibleToOthers(directory)) {
                OwnerOnly.restrict(directory);
            }
        } catch (final IOException | ServerException ofAnotherOwner) {
            return; // The server's warning remains.
        }
    }

    /** Writes new secrets for a standalone server and its clients. It overwrites nothing. */
    public static void createSecrets(final Path directory) {
        final List<Path> stale = MachineSecrets.existing(directory);
        if (!stale.isEmpty()) {
            throw new ToolException(directory + " has " + stale.getFirst().getFileName()
                    + ", but not the file 'secrets' that belongs to it; restore that file, or move secrets.* away");
        }
        final Secrets secrets = Secrets.generate(new SecureRandom());
        final Path file = ServerSettings.linkTarget(directory.resolve(DataDirectory.SECRETS));
        // A crash must not leave an incomplete file, which would prevent the next start.
        final Path unfinished = file.resolveSibling(file.getFileName() + ".new");
        try {
            if (!Files.isWritable(file.resolveSibling("."))) {
                throw new ToolException("a new server needs secrets, but " + file
                        + " is missing and cannot be written; put the file from 'stowage init' there");
            }
            Files.deleteIfExists(unfinished);
            SecretsFile.write(unfinished, secrets);
            Files.move(unfinished, file);
            DurableFiles.forceDirectory(file.resolveSibling("."));
        } catch (final IOException e) {
            throw new ToolException(file + " cannot be written: " + FileErrors.describe(e, file), e);
        }
        MachineSecrets.write(directory, secrets);
    }
}
