package io.stowage.server.host;

import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.MountedFileSystem;
import io.stowage.engine.state.Troubles;
import io.stowage.server.config.Key;
import io.stowage.server.lifecycle.ServerException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a server's state off tmpfs, except in a trial. A server that has its state there keeps serving, with a finding. */
public final class MemoryDirectory {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemoryDirectory.class);

    /** The directory's name if it causes a finding; otherwise empty. */
    private final byte[] name;

    /** Checks the directory of a starting server or member. */
    public MemoryDirectory(final HostContext<?> ctx) {
        final Path directory = ctx.directory().toAbsolutePath().normalize();
        final boolean isUnsafe = isUnsafe(directory, ctx.config().isTrue(Key.TRIAL_ENABLED));
        if (isUnsafe) {
            LOGGER.warn("{} is on tmpfs, which a reboot erases; move it to a disk", directory);
        }
        name = isUnsafe ? directory.toString().getBytes(StandardCharsets.UTF_8) : new byte[0];
    }

    /** Throws if a server would begin its state on tmpfs. */
    public static void refuseIfNew(final Path directory, final boolean isTrial) {
        if (isUnsafe(directory, isTrial)
                && !HostDirectory.hasServerState(directory)
                && !HostDirectory.hasClusterState(directory)) {
            throw new ServerException("the directory " + directory
                    + " is on tmpfs, which a reboot erases; choose a directory on a disk, or pass --trial for a trial");
        }
    }

    private static boolean isUnsafe(final Path directory, final boolean isTrial) {
        return !isTrial && MountedFileSystem.of(directory).isInMemory();
    }

    /** Adds the fault, if there is one. Called on the engine's thread for an operator's query. */
    public void addFault(final Troubles faults) {
        if (name.length > 0) {
            final byte[] text = faults.add(TroubleKind.IN_MEMORY, 0).text;
            System.arraycopy(name, 0, text, 0, Math.min(name.length, text.length));
        }
    }
}
