package io.stowage.server.snapshot;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.SmallFiles;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes {@code limits.conf}, which records the limits of the engine that last ran on a data directory.
 * Tools size their engines by it. Below feature level 6 the log does not hold the limits, so this file also decides which
 * commands a replay refuses; see {@link SnapshotStore#initialLimits}. Thread-safe.
 */
public final class LimitsFile {
    private static final String NAME = "limits.conf";
    private static final List<Key> KEYS = Key.ofSection("limits");

    private LimitsFile() {}

    /**
     * Returns the path of {@code limits.conf} in a data directory. The file may not exist, and has the format of the
     * configuration file.
     */
    public static Path of(final Path directory) {
        return directory.resolve(NAME);
    }

    /**
     * Returns the recorded limits, or null if the file does not exist.
     *
     * @throws ServerException if the file is unreadable or invalid.
     */
    public static @Nullable Limits read(final Path directory) {
        final Path file = of(directory);
        if (!Files.exists(file)) {
            return null;
        }
        final Properties values = new Properties();
        try {
            values.load(new StringReader(SmallFiles.read(file)));
            final HostConfig config = new HostConfig();
            for (final Key key : KEYS) {
                config.set(
                        key, Integer.parseInt(values.getProperty(key.path(), "").strip()));
            }
            return config.limits();
        } catch (final IOException | IllegalArgumentException e) {
            throw new ServerException(
                    "the file " + file
                            + ", which records the limits that this directory was written with, cannot be used ("
                            + FileErrors.describe(e) + "); correct it, or restore it from a backup",
                    e);
        }
    }

    /** Returns the lines of {@code limits} that differ from {@code other}, for a message; empty if there are none. */
    public static String difference(final Limits limits, final Limits other) {
        final HostConfig values = new HostConfig().limits(limits);
        final HostConfig otherValues = new HostConfig().limits(other);
        return KEYS.stream()
                .filter(key -> values.number(key) != otherValues.number(key))
                .map(key -> key.path() + " = " + values.number(key))
                .collect(Collectors.joining(", "));
    }

    /**
     * Writes the limits, unless the file already has them.
     *
     * @throws ServerException if it cannot be written.
     */
    public static void write(final Path directory, final Limits limits) {
        final Path file = of(directory);
        final HostConfig config = new HostConfig().limits(limits);
        final StringBuilder text = new StringBuilder(
                "# What the engine held at most that last ran here; kept by the server, and read by it and by the journal's tools.\n");
        KEYS.forEach(key -> text.append(key.path() + " = " + config.number(key) + '\n'));
        try {
            Files.createDirectories(directory);
            DurableFiles.replaceIfChanged(file, text);
        } catch (final IOException e) {
            throw new ServerException(
                    "the file " + file + " cannot be written (" + FileErrors.describe(e, file)
                            + "); check permissions and free space",
                    e);
        }
    }
}
