package io.stowage.tools.settings;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.text.MissingFile;
import io.stowage.common.text.ToolException;
import io.stowage.common.text.UserInput;
import io.stowage.server.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A picocli mixin that selects the data directory and configuration file. The directory holds a server's journal,
 * secrets and configuration, or an agent's chunks.
 */
public final class DataDirectory {
    /** Name of the secrets file in a data directory. */
    public static final String SECRETS = "secrets";

    /** Name of the subdirectory with the agent's files from {@code client issue}. Servers and other commands ignore it. */
    public static final String AGENT_IDENTITY = "agent-identity";

    /** The names of members' directories. */
    private static final Pattern MEMBER = Pattern.compile("member-\\d+");

    @Option(
            names = {"-d", "--dir"},
            paramLabel = "DIR",
            description = "Data directory. Default: $" + Settings.DIRECTORY_VARIABLE + ", else ~/.stowage.")
    private @Nullable Path directoryOption;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration file. Default: " + Settings.FILE + " in the data directory, if it exists.")
    private @Nullable Path configuration;

    public DataDirectory() {}

    /**
     * Returns the absolute path of the data directory, which need not exist. Symbolic links are resolved, so that all
     * processes use the same path.
     */
    public Path path() {
        final Path path = (directoryOption == null ? defaultPath() : directoryOption)
                .toAbsolutePath()
                .normalize();
        try {
            return Files.exists(path) ? path.toRealPath() : path;
        } catch (final IOException e) {
            throw new ToolException(
                    "the data directory " + path + " cannot be reached: " + FileErrors.describe(e, path), e);
        }
    }

    /**
     * Returns the directory whose configuration a client command should use: the data directory, or the first member's
     * if it is only the parent of {@code member-N} directories. Any member's configuration lists all members.
     */
    public Path ofServerOrMember() {
        final Path path = path();
        final boolean isServerDirectory =
                Stream.of(Settings.FILE, SECRETS, "journal").anyMatch(name -> Files.exists(path.resolve(name)));
        if (configuration != null || isServerDirectory || !Files.isDirectory(path)) {
            return path;
        }
        try (Stream<Path> below = Files.list(path)) {
            return below.filter(each ->
                            MEMBER.matcher(each.getFileName().toString()).matches())
                    .filter(each -> Files.exists(each.resolve(Settings.FILE)))
                    .min(Comparator.naturalOrder())
                    .orElse(path);
        } catch (final IOException e) {
            throw new ToolException(
                    "the data directory " + path + " cannot be read: " + FileErrors.describe(e, path), e);
        }
    }

    /**
     * Throws if an explicitly specified directory does not exist, so that a typing error cannot make a command fall
     * back to another server.
     */
    public void requireExists() {
        if (isSpecified() && !Files.isDirectory(path())) {
            throw MissingFile.of(
                    path(),
                    "there is no data directory " + path() + "; name one with --dir or $" + Settings.DIRECTORY_VARIABLE
                            + ", or a server with --connect");
        }
    }

    /** Returns whether a server or member is starting in this directory, or in the one whose {@code clients} it is among. */
    public boolean isServerStarting() {
        final Path path = path();
        final Path parent = path.getParent();
        final Path root = parent != null && parent.endsWith("clients")
                ? parent.resolve("..").normalize()
                : path;
        return StartupLock.isHeld(path)
                || StartupLock.isHeld(root)
                || (Files.isReadable(root) && MemberFiles.find(root).stream().anyMatch(StartupLock::isHeld));
    }

    /** Returns whether the directory was specified with {@code --dir} or the environment variable. */
    public boolean isSpecified() {
        return directoryOption != null || !variable().isEmpty();
    }

    /** Creates the data directory if necessary, and returns its real path. */
    public Path create() {
        final Path path = path();
        try {
            OwnerOnly.createDirectory(path);
            return path.toRealPath();
        } catch (final IOException e) {
            throw new ToolException(
                    "the data directory " + path + " cannot be created (" + FileErrors.describe(e, path)
                            + "); choose another with --dir, or make its parent writable",
                    e);
        }
    }

    /**
     * Returns the {@code --config} file, or else the data directory's configuration file if it exists, or else null.
     */
    public @Nullable Path configurationFile() {
        return configurationFile(path());
    }

    /**
     * Returns the {@code --config} file, or else the given directory's configuration file if it exists, or else null.
     *
     * @param path the result of {@link #path()} or {@link #ofServerOrMember()}.
     */
    public @Nullable Path configurationFile(final Path path) {
        if (configuration != null) {
            return configuration;
        }
        final Path own = path.resolve(Settings.FILE);
        return Files.exists(own) ? own : null;
    }

    private static Path defaultPath() {
        final String variable = variable();
        return variable.isEmpty() ? Path.of(System.getProperty("user.home"), ".stowage") : Path.of(variable);
    }

    private static String variable() {
        return UserInput.value(Objects.requireNonNullElse(System.getenv(Settings.DIRECTORY_VARIABLE), ""));
    }

    /**
     * Resolves a configured file name in the data directory. If the file is not there, but is beside the target of a
     * symlinked {@code stowage.conf}, returns that path instead; the Debian package links to {@code /etc/stowage}. The
     * result need not exist.
     */
    public static Path file(final Path directory, final String name) {
        final Path own = directory.resolve(name);
        final Path link = directory.resolve(Settings.FILE);
        if (Files.exists(own) || !Files.isSymbolicLink(link)) {
            return own;
        }
        try {
            final Path beside =
                    link.resolveSibling(Files.readSymbolicLink(link)).resolveSibling(name);
            return Files.exists(beside) ? beside : own;
        } catch (final IOException e) {
            throw new ToolException(link + " cannot be read: " + FileErrors.describe(e, link), e);
        }
    }
}
