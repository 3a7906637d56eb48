package io.stowage.tools.cluster;

import io.aeron.cluster.service.ClusterMarkFile;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.text.Json;
import io.stowage.common.text.MissingFile;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.start.FirstState;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.certificates.OldCertificates;
import io.stowage.tools.certificates.TlsSetup;
import io.stowage.tools.restore.Backup;
import io.stowage.tools.restore.LogConversion;
import io.stowage.tools.restore.TemporaryMember;
import io.stowage.tools.settings.ConfigurationFile;
import io.stowage.tools.settings.MachineSecrets;
import io.stowage.tools.settings.MemberFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.SystemEpochClock;
import org.jspecify.annotations.Nullable;

/**
 * Creates new data directories from an existing state, for {@code cluster adopt} and {@code cluster restore}.
 * Everything is prepared in a work directory and moved into place once complete, so a rerun after an interruption
 * either starts over or finishes the move.
 *
 * <p>There are two steps:
 *
 * <ol>
 *   <li>The source is brought into the form of a standalone server's directory. For a member's directory or a cluster
 *       backup (log or snapshot), a temporary single member loads the state and writes a journal.
 *   <li>That directory becomes the new server. For a new cluster, a temporary first member loads it instead, and its
 *       snapshot and log are copied to all members.
 * </ol>
 *
 * <p>The feature level is kept where that is safe, so that the version that wrote the source can start on the result.
 */
final class Adoption {
    private static final String WORK = "adopting";
    private static final String PREPARED = "prepared";
    private static final String RESULT = "result";
    private static final String JOURNAL = "journal";
    private static final String SNAPSHOTS = "snapshots";
    private static final List<String> SERVER_FILES = List.of(JOURNAL, SNAPSHOTS, "limits.conf");
    /** The lowest feature level at which a restored state both skips chunk IDs and waits for new space reports. */
    private static final int SAFE_RESTORE_LEVEL = FeatureLevel.V0_5;

    /** The kind of source directory. */
    enum Source {
        /**
         * The data directory of a stopped server or member, with the current state. It is marked as handed over, and
         * cannot be started again.
         */
        ORIGINAL,
        /** A backup of any age. It is left unchanged, and can be restored again. */
        BACKUP
    }

    private final Source source;
    private final Path from;
    private final Path to;
    private final @Nullable MemberEndpoints members;
    private final @Nullable Path ownFile;
    private final Settings settings;
    private final @Nullable Path secretsFile;
    private final AdoptedConfiguration configuration;
    private final OldCertificates certificates;

    /**
     * The result of creating new data directories from an existing state or a backup.
     *
     * @param clusterId the cluster's UUID, which is unchanged.
     * @param position the log position of the state.
     * @param stateHash the state's hash at that position.
     * @param raisedFromLevel the feature level of the source if it was raised, otherwise null.
     * @param directories the data directories of the new servers.
     * @param notCopied settings of the old machine that a new directory lacks.
     * @param toCheck settings of the old machine's agent that all members have got.
     * @param missingFiles TLS files that must be added before a server can start.
     */
    record Adopted(
            String clusterId,
            long position,
            String stateHash,
            @Nullable Integer raisedFromLevel,
            List<Path> directories,
            List<String> notCopied,
            List<String> toCheck,
            List<Path> missingFiles) {
        Map<String, @Nullable Object> json() {
            return Json.with("cluster", clusterId)
                    .with("position", position)
                    .with("stateHash", stateHash)
                    .with("raisedFromLevel", raisedFromLevel)
                    .with(
                            "directories",
                            directories.stream().map(Path::toString).toList())
                    .with("notCopied", notCopied)
                    .with("toCheck", toCheck)
                    .with(
                            "missingFiles",
                            missingFiles.stream().map(Path::toString).toList());
        }

        /** Returns the text output: what was created, and how to start it. */
        List<String> lines(final boolean isCluster) {
            final List<String> lines = new ArrayList<>();
            lines.add("cluster        " + clusterId);
            lines.add("state          at position " + position + ", hash " + stateHash
                    + ", the same in the new directories");
            if (raisedFromLevel != null) {
                lines.add(
                        "feature level  raised from " + raisedFromLevel
                                + ", so that allocations wait for new space reports; to downgrade, restore with the earlier version");
            }
            directories.forEach(directory -> lines.add("directory      " + directory));
            if (!notCopied.isEmpty()) {
                lines.add("not copied     " + String.join(", ", notCopied) + " (specific to the old machine)");
            }
            if (!toCheck.isEmpty()) {
                lines.add("check          " + String.join(", ", toCheck)
                        + " (copied from one machine to all members; correct them before you start an agent)");
            }
            missingFiles.forEach(file -> lines.add("still needed   " + file));
            if (!missingFiles.isEmpty()) {
                lines.add(
                        "TLS is enabled: before the start, add those files, with a certificate and key for each server's name.");
            }
            if (isCluster) {
                lines.add("Copy each to its machine (secrets: mode 600), and start it there: stowage serve --dir DIR");
            } else {
                lines.add("Start it: stowage serve --dir " + directories.getFirst());
                lines.addAll(listeners());
                lines.add("Options of the old command line, such as --port, are not stored: pass them again.");
            }
            return lines;
        }

        private List<String> listeners() {
            final Settings written = Settings.load(directories.getFirst().resolve(Settings.FILE), Map.of());
            final String endpoint = written.string(Key.SERVER_ENDPOINT);
            final String tls = written.string(Key.TLS_ENDPOINT);
            final String aeron = "It will listen on " + (endpoint.isEmpty() ? "shared memory only" : endpoint)
                    + " (server.endpoint in its stowage.conf).";
            return tls.isBlank()
                    ? List.of(aeron)
                    : List.of(aeron, "Its TLS listener will be " + tls + " (tls.endpoint).");
        }
    }

    Adoption(
            final Source source,
            final Path from,
            final Path to,
            final @Nullable MemberEndpoints members,
            final @Nullable Path configurationFile,
            final @Nullable Path secretsFile,
            final @Nullable Path certificatesDirectory,
            final Map<String, String> overrides) {
        this.source = source;
        this.from = from.toAbsolutePath().normalize();
        this.to = to.toAbsolutePath().normalize();
        this.members = members;

        this.ownFile = Stream.of(Settings.FILE, Backup.CONFIGURATION)
                .map(this.from::resolve)
                .filter(Files::exists)
                .findFirst()
                .orElse(null);
        this.settings = Settings.load(configurationFile == null ? ownFile : configurationFile, overrides);
        this.secretsFile = secretsFile;
        this.configuration = new AdoptedConfiguration(
                settings,
                HostDirectory.hasClusterState(from)
                        || !settings.string(Key.CLUSTER_MEMBERS).isEmpty(),
                members);
        if (certificatesDirectory != null && !Files.isDirectory(certificatesDirectory)) {
            throw MissingFile.of(
                    certificatesDirectory, "--certificates: there is no directory " + certificatesDirectory);
        }
        this.certificates = new OldCertificates(
                settings,
                Stream.of(certificatesDirectory, from, parentOf(configurationFile), parentOf(secretsFile))
                        .filter(Objects::nonNull)
                        .toList());
    }

    private static @Nullable Path parentOf(final @Nullable Path file) {
        return file == null ? null : file.toAbsolutePath().getParent();
    }

    Adopted run(final Consumer<String> warnings) {
        final Path work = to.resolve(WORK);
        try {
            OwnerOnly.createDirectory(to);
            if (!Files.exists(work.resolve(RESULT))) {
                requireState();
                for (final Path target : Stream.of(targets(), MachineSecrets.existing(to), tlsTargets())
                        .flatMap(List::stream)
                        .toList()) {
                    if (Files.exists(target)) {
                        throw new ToolException(
                                target + " already exists and was not changed; choose another directory with --dir");
                    }
                }
                IoUtil.delete(work.toFile(), true);
                OwnerOnly.createDirectory(work);
                prepare(work, warnings);
            }
            return moveIntoPlace(work);
        } catch (final IOException e) {
            throw new ToolException(
                    to + " cannot be written (" + FileErrors.describe(e, to) + "); run the command again", e);
        }
    }

    private void requireState() {
        final boolean isCluster = HostDirectory.hasClusterState(from);
        if (!isCluster && !HostDirectory.hasServerState(from)) {
            throw new ToolException(from
                    + " holds no state: name the data directory of a server or of a member, or a backup, by --from");
        }
        if (Backup.isSnapshotOnly(from)) {
            Backup.requireIntactSnapshot(from);
        } else if (source == Source.BACKUP) {
            Backup.requireNotInUse(from);
        } else if (!isCluster && members == null) {
            throw new ToolException(
                    from + " already belongs to a standalone server; list the new members with --members");
        }
        if (to.startsWith(from)) {
            throw new ToolException("choose a directory with --dir that is not within " + from);
        }
    }

    private List<Path> targets() {
        return members == null
                ? Stream.concat(SERVER_FILES.stream(), Stream.of(Settings.FILE, MemberFiles.SECRETS))
                        .map(to::resolve)
                        .toList()
                : members.ids().stream()
                        .map(id -> MemberFiles.directory(to, id))
                        .toList();
    }

    private List<Path> tlsTargets() {
        // A server certificate that the operator has already put there is allowed, and is kept.
        return settings.string(Key.TLS_ENDPOINT).isBlank() ? List.of() : TlsSetup.targets(to, false);
    }

    private void prepare(final Path work, final Consumer<String> warnings) throws IOException {
        // Lock an original data directory, so that no server writes to it meanwhile. Backups are not locked.
        final boolean isOwned = source == Source.ORIGINAL && Files.exists(from.resolve(Backup.SERVER_LOCK));
        final JournalDirectoryLock lock =
                isOwned ? JournalDirectoryLock.acquire(from, SystemEpochClock.INSTANCE) : null;
        try (lock) {
            final Path prepared = OwnerOnly.createDirectory(work.resolve(PREPARED));
            final Path server;
            if (HostDirectory.hasClusterState(from)) {
                server = work.resolve("merged");
                final LogConversion log = new LogConversion(from, ownFile, settings, server);
                log.copy(source == Source.BACKUP, warnings);
                log.replay();
            } else if (Backup.isSnapshotOnly(from)) {
                server = serverOfSnapshot(work.resolve("loaded"));
            } else {
                server = isOwned ? from : copyOfServer(work.resolve("copied"));
            }
            final Limits limits = LogConversion.limits(server, settings);
            final String result;
            if (members == null) {
                final State state = State.load(server, limits);
                result = state.result();
                for (final String name : SERVER_FILES) {
                    // Before the first snapshot, the journal holds the whole state.
                    if (name.equals(JOURNAL) || Files.exists(server.resolve(name))) {
                        Files.move(server.resolve(name), prepared.resolve(name));
                    }
                }
                writeServer(prepared, state.clusterId().toString(), limits);
            } else {
                // A member's directory counts as a copy, because another member may have had a newer state.
                final boolean isCopy = lock == null || lock.isCopy() || HostDirectory.hasClusterState(from);
                result = startMembers(work, prepared, server, limits, members, isCopy);
            }
            copySecretsOfRoles(prepared);
            DurableFiles.forceTree(prepared);
            if (isOwned) {
                HostDirectory.markHandedOver(from, "to " + to);
            }
            DurableFiles.write(work.resolve(RESULT), result, StandardOpenOption.CREATE_NEW);
        }
    }

    /**
     * Copies the source server's journal, snapshots and limits into {@code copied}, and returns that directory. The
     * file that marks the original is omitted, so a server started there detects that it is a copy, and skips far ahead
     * when it assigns new chunk IDs.
     */
    private Path copyOfServer(final Path copied) throws IOException {
        OwnerOnly.createDirectory(copied);
        for (final String name : SERVER_FILES) {
            if (Files.exists(from.resolve(name))) {
                LogConversion.copyTree(from.resolve(name), copied.resolve(name));
            }
        }
        return copied;
    }

    /**
     * Builds a standalone server's data directory at {@code loaded} from a snapshot-only backup, and returns it. A
     * temporary member loads the snapshot and writes the journal that a server needs with it.
     */
    private Path serverOfSnapshot(final Path loaded) throws IOException {
        final Limits limits = LogConversion.limits(from, settings);
        final UUID clusterId = State.load(from, limits).clusterId();
        TemporaryMember.saveState(
                OwnerOnly.createDirectory(loaded),
                settings.with(LogConversion.limitsOf(limits)),
                clusterId,
                from,
                true,
                UpgradePolicy.HOLD);
        return loaded;
    }

    private String startMembers(
            final Path work,
            final Path prepared,
            final Path server,
            final Limits limits,
            final MemberEndpoints endpoints,
            final boolean isCopy)
            throws IOException {
        final State state = State.load(server, limits);
        final UUID clusterId = state.clusterId();
        // Members cannot detect a restore later, as a server does, so its safeguards must take effect now.
        final UpgradePolicy upgrade = isCopy && state.level() < SAFE_RESTORE_LEVEL
                ? settings.constant(Key.UPGRADE_LEVEL, UpgradePolicy.values())
                : UpgradePolicy.HOLD;
        final Path first = OwnerOnly.createDirectory(work.resolve("first"));
        TemporaryMember.saveState(
                first, settings.with(LogConversion.limitsOf(limits)), clusterId, server, isCopy, upgrade);
        requireSame(first, state.position(), state.hash());
        ClusterIdentity.restored(clusterId).write(new LogFiles(first));
        final Secrets secrets = secrets();
        MemberFiles.write(
                prepared,
                endpoints,
                clusterId,
                member -> withLimits(configuration.of(endpoints, member), limits),
                secrets);
        for (final MemberEndpoints.Member member : endpoints.members()) {
            final Path directory = MemberFiles.directory(prepared, member.id());
            for (final String name : LogConversion.MEMBER_FILES) {
                LogConversion.copyTree(first.resolve(name), directory.resolve(name));
            }
            // The link file points to the temporary member's media driver.
            Files.deleteIfExists(directory.resolve(LogCopy.CLUSTER).resolve(ClusterMarkFile.LINK_FILENAME));
            certificates.copyToServer(directory, member);
        }
        certificates.copyShared(prepared, configuration.tlsConnect(), secrets);
        return upgrade == UpgradePolicy.HOLD ? state.result() : state.result() + state.level() + '\n';
    }

    /** Verifies that the first member's directory has a valid snapshot with the expected position and state hash. */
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

    /** Identifies the state in a server directory. */
    private record State(UUID clusterId, long position, String hash, int level) {
        static State load(final Path server, final Limits limits) {
            try (Engine engine = FirstState.load(server, limits)) {
                return new State(
                        new UUID(engine.clusterHigh(), engine.clusterLow()),
                        engine.position(),
                        HexFormat.of().toHexDigits(engine.stateHash()),
                        engine.level());
            }
        }

        /** Returns the first three lines of the result file. A fourth has the old feature level, if it was raised. */
        String result() {
            return clusterId + "\n" + position + '\n' + hash + '\n';
        }
    }

    private static Map<Key, String> withLimits(final Map<Key, String> values, final Limits limits) {
        LogConversion.limitsOf(limits).forEach((key, value) -> values.put(key, String.valueOf(value)));
        return values;
    }

    private void writeServer(final Path directory, final String clusterId, final Limits limits) throws IOException {
        final Map<Key, String> values = withLimits(configuration.ofServer(), limits);
        values.put(Key.SERVER_CLUSTER_ID, clusterId);
        DurableFiles.write(
                directory.resolve(Settings.FILE), ConfigurationFile.text(values), StandardOpenOption.CREATE_NEW);
        final Secrets secrets = secrets();
        SecretsFile.write(directory.resolve(MemberFiles.SECRETS), secrets);
        MachineSecrets.writeMissing(directory, secrets);
        certificates.copyToServer(directory, null);
        certificates.copyShared(directory, configuration.tlsConnect(), secrets);
    }

    /**
     * Replaces the generated per-role secrets files with the source's, keeping their permissions, unless a different
     * secrets file was specified.
     */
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

    /** Returns the file with the secrets that existing clients use, or null if new secrets must be generated. */
    @Nullable
    Path knownSecrets() {
        final Path own = from.resolve(MemberFiles.SECRETS);
        return secretsFile == null && Files.exists(own) ? own : secretsFile;
    }

    /** Returns the secrets for the new servers, keeping the clients' existing secrets if they are known. */
    private Secrets secrets() {
        final Path file = knownSecrets();
        final Secrets known = file == null ? Secrets.generate(new SecureRandom()) : SecretsFile.read(file);
        // A standalone server needs a member secret too, for its own commands while role secrets are revoked.
        return known.withMembers(new SecureRandom(), members == null ? List.of(0) : members.ids());
    }

    private Adopted moveIntoPlace(final Path work) throws IOException {
        final List<String> result = Files.readAllLines(work.resolve(RESULT));
        try (Stream<Path> prepared = Files.list(work.resolve(PREPARED))) {
            for (final Path path : prepared.toList()) {
                // Only a TLS file that the operator has supplied can be there: run() refuses all others.
                if (Files.isRegularFile(path) && Files.exists(to.resolve(path.getFileName()))) {
                    continue;
                }
                Files.move(path, to.resolve(path.getFileName()));
            }
        }
        DurableFiles.forceDirectory(to);
        IoUtil.delete(work.toFile(), true);
        final List<Path> directories = members == null ? List.of(to) : targets();
        return new Adopted(
                result.getFirst(),
                Long.parseLong(result.get(1)),
                result.get(2),
                result.size() > 3 ? Integer.valueOf(result.get(3)) : null,
                directories,
                configuration.notCopiedTo(directories),
                configuration.toCheck(),
                directories.stream()
                        .flatMap(each -> OldCertificates.missingIn(each).stream())
                        .toList());
    }
}
