package io.stowage.tools.restore;

import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Limits;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogRecovery;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a standalone server's data directory from the replicated log of a member or backup. A temporary single member
 * replays a copy of the log, and writes the journal. The source is not changed.
 */
public final class LogConversion {
    /** The subdirectories that hold a replicated log. */
    public static final List<String> MEMBER_FILES = List.of(LogCopy.CLUSTER, LogCopy.ARCHIVE);

    private final Path from;
    private final @Nullable Path ownFile;
    private final Settings settings;
    private final Path target;

    /**
     * Prepares the conversion of {@code from} into {@code target}.
     *
     * @param ownFile the source's configuration file, if it has one.
     */
    public LogConversion(final Path from, final @Nullable Path ownFile, final Settings settings, final Path target) {
        this.from = from;
        this.ownFile = ownFile;
        this.settings = settings;
        this.target = target;
    }

    /**
     * Copies the log. Warns if it is incomplete, and throws if it is unusable.
     *
     * @param maySalvage whether a damaged log is used up to its first unreadable entry.
     */
    public void copy(final boolean maySalvage, final Consumer<String> warnings) throws IOException {
        if (settings.string(Key.SERVER_CLUSTER_ID).isEmpty()) {
            throw new ToolException("the cluster UUID of " + from
                    + " is in its members' configuration; pass one member's file with --config");
        }
        OwnerOnly.createDirectory(target);
        for (final String name : MEMBER_FILES) {
            copyTree(from.resolve(name), target.resolve(name));
        }
        new LogFiles(target).markRestoring();
        if (maySalvage && LogRecovery.run(target, null).condition() == LogState.Condition.UNUSABLE) {
            new LogFiles(target).allowSalvage();
        }
        final LogState log = LogRecovery.run(target, null);
        // Without a term, the temporary member would begin a new, empty state.
        if (log.condition() == LogState.Condition.UNUSABLE || log.lastTerm() == LogState.NO_TERM) {
            throw new ToolException(
                    from + " cannot be used, because " + log.cause().replace(target.toString(), from.toString())
                            + "; use another member's directory, or a backup");
        }
        if (log.condition() == LogState.Condition.INCOMPLETE) {
            warnings.accept("the newest commands may be missing from " + from + ": " + log.cause());
        }
    }

    /** Replays the copied log from its newest snapshot. The journal ends with entries of the temporary member. */
    public void replay() {
        // The source's own limits decide how its log is replayed below feature level 6, not those of the command line.
        final Limits written = ownFile == null || LimitsFile.read(from) != null
                ? limits(from, settings)
                : ServerSettings.limits(Settings.ofFile(ownFile));
        LimitsFile.write(target, new SnapshotStore(from).initialLimits(written));
        final Settings sized = settings.with(limitsOf(written.max(ServerSettings.limits(settings))));
        final UUID clusterId = UUID.fromString(settings.string(Key.SERVER_CLUSTER_ID));
        final Set<Limits> tried = new HashSet<>(Set.of(limits(target, settings)));
        while (true) {
            try {
                TemporaryMember.saveState(target, sized, clusterId, null, false, UpgradePolicy.HOLD);
                return;
            } catch (final ToolException | ServerException stopped) {
                // A member that finds other limits in the log records them for its next start.
                if (!tried.add(limits(target, settings))) {
                    throw stopped;
                }
            }
        }
    }

    /** Returns the limits that a directory records, or else those of the settings. */
    public static Limits limits(final Path directory, final Settings settings) {
        final Limits kept = LimitsFile.read(directory);
        return kept == null ? ServerSettings.limits(settings) : kept;
    }

    /** Returns limits as settings. */
    public static Map<Key, @Nullable String> limitsOf(final Limits limits) {
        final Map<Key, @Nullable String> values = new EnumMap<>(Key.class);
        final HostConfig config = new HostConfig().limits(limits);
        Key.ofSection("limits").forEach(key -> values.put(key, Long.toString(config.number(key))));
        return values;
    }

    public static void copyTree(final Path tree, final Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(tree, FileVisitOption.FOLLOW_LINKS)) {
            for (final Path path : paths.toList()) {
                if (Files.isDirectory(path)) {
                    OwnerOnly.createDirectory(to.resolve(tree.relativize(path)));
                } else {
                    Files.copy(path, to.resolve(tree.relativize(path)));
                }
            }
        }
    }
}
