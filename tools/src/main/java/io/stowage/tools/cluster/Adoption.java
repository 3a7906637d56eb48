package io.stowage.tools.cluster;

import io.stowage.common.config.Settings;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.engine.Limits;
import io.stowage.server.DurableFiles;
import io.stowage.server.HostDirectory;
import io.stowage.server.LimitsFile;
import io.stowage.server.OwnerOnly;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.cluster.start.FirstState;
import io.stowage.server.config.Key;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.settings.AdminEndpoint;
import io.stowage.tools.settings.ConfigurationFile;
import io.stowage.tools.settings.MachineSecrets;
import io.stowage.tools.settings.MemberFiles;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.SystemEpochClock;
import org.jspecify.annotations.Nullable;

/**
 * The way of a state into new data directories. All is prepared in a folder of its own, and moved into place once it is whole: whoever runs
 * it again after an interruption begins anew, or moves the rest.
 *
 * <pre>
 *   directory of a server                                         -&gt; first member -&gt; its snapshot and log for all members
 *   directory of a member, or backup -&gt; one member -&gt; its journal -&gt; the same, or a server
 *   copy of the directory of a server (only restored)             -&gt; a server
 * </pre>
 */
final class Adoption {
    private static final String WORK = "adopting";
    private static final String PREPARED = "prepared";
    private static final String RESULT = "result";
    static final String LOCK = "journal.lock";
    private static final String JOURNAL = "journal";
    private static final String SNAPSHOTS = "snapshots";
    private static final List<String> OF_SERVER = List.of(JOURNAL, SNAPSHOTS, "limits.conf");
    private static final List<String> OF_MEMBERS = List.of(LogCopy.CLUSTER, LogCopy.ARCHIVE);

    /** Where it was, and as whom: the rest of the configuration goes with the state. */
    private static final Set<Key> LEFT = EnumSet.of(
            Key.SERVER_CLUSTER_ID,
            Key.SERVER_SECRETS_FILE,
            Key.SERVER_ENDPOINT,
            Key.SERVER_DATAGRAM_PORT,
            Key.MEDIA_AERON_DIRECTORY,
            Key.MEDIA_EMBEDDED_DRIVER,
            Key.CLUSTER_MEMBERS,
            Key.CLUSTER_MEMBER,
            Key.CLUSTER_NODE,
            Key.CLIENT_CONNECT);

    /** What the old directory is. */
    enum Source {
        /** The newest state: it is given away, and starts no more. */
        ORIGINAL,
        /** A state of any age: it stays as it is, and can be restored again. */
        BACKUP
    }

    private final Source source;
    private final Path from;
    private final Path to;
    private final @Nullable MemberEndpoints members;
    private final Settings settings;
    private final @Nullable Path secretsFile;

    /**
     * What has come of it.
     *
     * @param clusterId   the same as before.
     * @param position    of the state.
     * @param stateHash   of it there.
     * @param directories that can be started.
     */
    record Adopted(String clusterId, long position, String stateHash, List<Path> directories) {
        Map<String, @Nullable Object> json() {
            return Json.object(
                    "cluster", clusterId,
                    "position", position,
                    "stateHash", stateHash,
                    "directories", directories.stream().map(Path::toString).toList());
        }

        /** For people: what there is, and how it is started. */
        List<String> lines(final boolean isOfMembers) {
            final List<String> lines = new ArrayList<>();
            lines.add("cluster        " + clusterId);
            lines.add("state          at position " + position + ", hash " + stateHash
                    + ", the same in the new directories");
            directories.forEach(directory -> lines.add("directory      " + directory));
            if (isOfMembers) {
                lines.add("Copy each to its machine (secrets: mode 600), and start it there: stowage serve --dir DIR");
            } else {
                lines.add("Start it: stowage serve --dir " + directories.getFirst());
                lines.add("It will listen on " + endpoint() + " (server.endpoint in its stowage.conf).");
                lines.add("Options of the old command line, such as --port, are not stored: pass them again.");
            }
            return lines;
        }

        private String endpoint() {
            final String endpoint = Settings.load(directories.getFirst().resolve(Settings.FILE), Map.of())
                    .string(Key.SERVER_ENDPOINT);
            return endpoint.isEmpty() ? "shared memory only" : endpoint;
        }
    }

    Adoption(
            final Source source,
            final Path from,
            final Path to,
            final @Nullable MemberEndpoints members,
            final @Nullable Path configuration,
            final @Nullable Path secretsFile,
            final Map<String, String> overrides) {
        this.source = source;
        this.from = from.toAbsolutePath().normalize();
        this.to = to.toAbsolutePath().normalize();
        this.members = members;
        final Path own = Stream.of(Settings.FILE, Backup.CONFIGURATION)
                .map(this.from::resolve)
                .filter(Files::exists)
                .findFirst()
                .orElse(null);
        this.settings = Settings.load(configuration == null ? own : configuration, overrides);
        this.secretsFile = secretsFile;
    }

    Adopted run() {
        final Path work = to.resolve(WORK);
        try {
            OwnerOnly.createFolder(to);
            if (!Files.exists(work.resolve(RESULT))) {
                requireState();
                for (final Path target : Stream.concat(targets().stream(), MachineSecrets.existing(to).stream())
                        .toList()) {
                    if (Files.exists(target)) {
                        throw new ToolException(
                                target + " already exists and was not changed; choose another directory with --dir");
                    }
                }
                IoUtil.delete(work.toFile(), true);
                OwnerOnly.createFolder(work);
                prepare(work);
            }
            return moveIntoPlace(work);
        } catch (final IOException e) {
            throw new ToolException(to + " cannot be written (" + e.getMessage() + "); run the command again", e);
        }
    }

    private void requireState() {
        final boolean isOfMembers = HostDirectory.hasClusterState(from);
        if (!isOfMembers && !HostDirectory.hasServerState(from)) {
            throw new ToolException(from
                    + " holds no state: name the data directory of a server or of a member, or a backup, by --from");
        }
        if (source == Source.BACKUP) {
            Backup.requireAtRest(from);
        } else if (!isOfMembers && members == null) {
            throw new ToolException(
                    from + " already belongs to a standalone server; list the new members with --members");
        }
        if (to.startsWith(from)) {
            throw new ToolException("choose a directory with --dir that is not within " + from);
        }
    }

    private List<Path> targets() {
        return members == null
                ? Stream.of(JOURNAL, SNAPSHOTS, Settings.FILE, MemberFiles.SECRETS)
                        .map(to::resolve)
                        .toList()
                : members.ids().stream()
                        .map(id -> MemberFiles.directory(to, id))
                        .toList();
    }

    private void prepare(final Path work) throws IOException {
        // A backup belongs to nobody; whatever was started has a lock, and does not write while this one holds it.
        final boolean isOwned = source == Source.ORIGINAL && Files.exists(from.resolve(LOCK));
        final JournalDirectoryLock lock =
                isOwned ? JournalDirectoryLock.acquire(from, SystemEpochClock.INSTANCE) : null;
        try (lock) {
            final Path prepared = OwnerOnly.createFolder(work.resolve(PREPARED));
            final Path server = HostDirectory.hasClusterState(from)
                    ? serverOf(work.resolve("merged"))
                    : isOwned ? from : copyOfServer(work.resolve("copied"));
            final Limits limits = limits(server);
            final String result;
            if (members == null) {
                result = result(server, limits);
                for (final String name : OF_SERVER) {
                    // A state that is younger than its first snapshot stands in the journal as a whole.
                    if (name.equals(JOURNAL) || Files.exists(server.resolve(name))) {
                        Files.move(server.resolve(name), prepared.resolve(name));
                    }
                }
                writeServer(prepared, result.lines().findFirst().orElseThrow(), limits);
            } else {
                // Nobody knows whether the folder of a member was the newest one.
                final boolean isCopy = lock == null || lock.isCopy() || HostDirectory.hasClusterState(from);
                result = startMembers(work, prepared, server, limits, members, isCopy);
            }
            copySecretsOfRoles(prepared);
            if (isOwned) {
                HostDirectory.giveAway(from, "to " + to);
            }
            DurableFiles.write(work.resolve(RESULT), result, StandardOpenOption.CREATE_NEW);
        }
    }

    /** Without its mark: a server that starts on this knows it for a copy, and gives new chunks ids from far above. */
    private Path copyOfServer(final Path copied) throws IOException {
        OwnerOnly.createFolder(copied);
        for (final String name : OF_SERVER) {
            if (Files.exists(from.resolve(name))) {
                copy(from.resolve(name), copied.resolve(name));
            }
        }
        return copied;
    }

    /** One member goes on alone with what the cluster had agreed on; its own journal is that of a server. */
    private Path serverOf(final Path merged) throws IOException {
        final String clusterId = settings.string(Key.SERVER_CLUSTER_ID);
        if (clusterId.isEmpty()) {
            throw new ToolException("the cluster UUID of " + from
                    + " is in its members' configuration; pass one member's file with --config");
        }
        OwnerOnly.createFolder(merged);
        for (final String name : OF_MEMBERS) {
            copy(from.resolve(name), merged.resolve(name));
        }
        FirstMember.saveState(merged, settings, UUID.fromString(clusterId), null, false);
        return merged;
    }

    private String startMembers(
            final Path work,
            final Path prepared,
            final Path server,
            final Limits limits,
            final MemberEndpoints endpoints,
            final boolean isCopy)
            throws IOException {
        final String result = result(server, limits);
        final List<String> lines = result.lines().toList();
        final UUID clusterId = UUID.fromString(lines.getFirst());
        final Path first = OwnerOnly.createFolder(work.resolve("first"));
        FirstMember.saveState(first, settings.with(limitsOf(limits)), clusterId, server, isCopy);
        requireSame(first, Long.parseLong(lines.get(1)), lines.get(2));
        for (final Path directory : MemberFiles.write(
                prepared, endpoints, clusterId, member -> kept(limits, endpoints, member), secrets())) {
            for (final String name : OF_MEMBERS) {
                copy(first.resolve(name), directory.resolve(name));
            }
        }
        return result;
    }

    /** What the first member began with, read back from its own files. */
    private static void requireSame(final Path first, final long position, final String stateHash) {
        final boolean isSame = new SnapshotStore(first)
                .check().stream()
                        .anyMatch(snapshot -> snapshot.file().position() == position
                                && snapshot.fault() == null
                                && HexFormat.of()
                                        .toHexDigits(snapshot.stateHash())
                                        .equals(stateHash));
        if (!isSame) {
            throw new ToolException(
                    "the state of the new members differs from that of the old directory, which was not changed");
        }
    }

    /** Cluster, position and hash of the state, a line each. */
    private static String result(final Path server, final Limits limits) {
        try (Engine engine = FirstState.load(server, limits)) {
            return new UUID(engine.clusterHigh(), engine.clusterLow()) + "\n" + engine.position() + '\n'
                    + HexFormat.of().toHexDigits(engine.stateHash()) + '\n';
        }
    }

    private Limits limits(final Path server) {
        final Limits kept = LimitsFile.read(server);
        return kept == null ? ServerSettings.limits(settings) : kept;
    }

    private static Map<Key, @Nullable String> limitsOf(final Limits limits) {
        final Map<Key, @Nullable String> values = new EnumMap<>(Key.class);
        values.put(Key.LIMIT_NODES, Integer.toString(limits.nodes()));
        values.put(Key.LIMIT_DOMAINS, Integer.toString(limits.domains()));
        values.put(Key.LIMIT_POOLS, Integer.toString(limits.pools()));
        values.put(Key.LIMIT_CHUNKS, Integer.toString(limits.chunks()));
        values.put(Key.LIMIT_EXTENT_MANAGERS, Integer.toString(limits.extentManagers()));
        values.put(Key.LIMIT_SPACE_ROWS, Integer.toString(limits.spaceRows()));
        values.put(Key.LIMIT_STAGED_ROWS, Integer.toString(limits.stagedRows()));
        values.put(Key.LIMIT_RESERVATION_ROWS, Integer.toString(limits.reservationRows()));
        return values;
    }

    /** Of one member: agents that read it must not all be the node of the old machine. */
    private Map<Key, String> kept(final Limits limits, final MemberEndpoints all, final MemberEndpoints.Member member) {
        final boolean isHostShared = all.without(member.id()).members().stream()
                .anyMatch(other -> other.host().equalsIgnoreCase(member.host()));
        final Map<Key, String> kept = kept(limits, member.host(), isHostShared);
        kept.remove(Key.AGENT_DATA_IP);
        kept.remove(Key.AGENT_NODE_NAME);
        return kept;
    }

    private Map<Key, String> kept(final Limits limits, final String host, final boolean isHostShared) {
        final Map<Key, String> kept = new EnumMap<>(Key.class);
        for (final Key key : Key.values()) {
            if (settings.isTold(key) && !LEFT.contains(key)) {
                kept.put(key, settings.text(key));
            }
        }
        kept.computeIfPresent(Key.ADMIN_ENDPOINT, (key, told) -> AdminEndpoint.movedTo(settings, host, isHostShared));
        limitsOf(limits).forEach((key, value) -> kept.put(key, String.valueOf(value)));
        return kept;
    }

    private void writeServer(final Path directory, final String clusterId, final Limits limits) throws IOException {
        final Map<Key, String> values = kept(limits, "localhost", false);
        if (!HostDirectory.hasClusterState(from)) {
            // The same server again: its clients look for it where it was.
            Stream.of(
                            Key.SERVER_ENDPOINT,
                            Key.SERVER_DATAGRAM_PORT,
                            Key.ADMIN_ENDPOINT,
                            Key.MEDIA_AERON_DIRECTORY,
                            Key.MEDIA_EMBEDDED_DRIVER)
                    .filter(settings::isTold)
                    .forEach(key -> values.put(key, settings.text(key)));
        }
        values.put(Key.SERVER_CLUSTER_ID, clusterId);
        DurableFiles.write(
                directory.resolve(Settings.FILE), ConfigurationFile.text(values), StandardOpenOption.CREATE_NEW);
        final Secrets secrets = secrets();
        SecretsFile.write(directory.resolve(MemberFiles.SECRETS), secrets);
        MachineSecrets.writeMissing(directory, secrets);
    }

    /** The old files of roles, with their modes, in place of those made of the secrets; unless other secrets were named. */
    private void copySecretsOfRoles(final Path prepared) throws IOException {
        final Path known = knownSecrets();
        if (known != null && known.toAbsolutePath().normalize().equals(from.resolve(MemberFiles.SECRETS))) {
            for (final Path file : MachineSecrets.existing(from)) {
                Files.copy(
                        file,
                        prepared.resolve(file.getFileName()),
                        StandardCopyOption.REPLACE_EXISTING,
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** The file with the secrets that clients have; null: there is none, and new ones are made. */
    @Nullable
    Path knownSecrets() {
        final Path own = from.resolve(MemberFiles.SECRETS);
        return secretsFile == null && Files.exists(own) ? own : secretsFile;
    }

    /** Clients keep theirs. */
    private Secrets secrets() {
        final Path file = knownSecrets();
        final Secrets known = file == null ? Secrets.generate(new SecureRandom()) : SecretsFile.read(file);
        return known.withMembers(new SecureRandom(), members == null ? List.of() : members.ids());
    }

    private Adopted moveIntoPlace(final Path work) throws IOException {
        final List<String> result = Files.readAllLines(work.resolve(RESULT));
        try (Stream<Path> prepared = Files.list(work.resolve(PREPARED))) {
            for (final Path path : prepared.toList()) {
                Files.move(path, to.resolve(path.getFileName()));
            }
        }
        DurableFiles.forceFolder(to);
        IoUtil.delete(work.toFile(), true);
        return new Adopted(
                result.getFirst(),
                Long.parseLong(result.get(1)),
                result.get(2),
                members == null ? List.of(to) : targets());
    }

    private static void copy(final Path tree, final Path target) throws IOException {
        Files.walkFileTree(tree, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path folder, final BasicFileAttributes attributes)
                    throws IOException {
                OwnerOnly.createFolder(target.resolve(tree.relativize(folder)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) throws IOException {
                Files.copy(file, target.resolve(tree.relativize(file)));
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
