package io.stowage.tools.certificates;

import io.stowage.common.config.Settings;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.session.Secrets;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MachineSecrets;
import io.stowage.tools.settings.MemberFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the TLS files of old servers into the directories created by a restore or a conversion to a cluster. A server
 * gets its old certificate, another one that names its host, or a new one if the cluster's CA is found. Files outside
 * the data directory are not copied, and keep their configured paths.
 */
public final class OldCertificates {
    private static final List<Key> SERVER_PAIR = List.of(Key.TLS_CERTIFICATE, Key.TLS_KEY);
    private static final List<Key> OTHER_FILES =
            List.of(Key.TLS_CLIENT_CA, Key.CLIENT_TLS_CA, Key.CLIENT_TLS_CERTIFICATE, Key.CLIENT_TLS_KEY);

    private final Settings settings;
    private final List<Path> directories;

    /**
     * Sets the directories to search for TLS files. For a directory named {@code member-N}, its parent and the other
     * members there are searched too.
     *
     * @param settings the settings of the old server, or of one old member.
     */
    public OldCertificates(final Settings settings, final List<Path> searchDirectories) {
        this.settings = settings;
        this.directories = searchDirectories.stream()
                .map(place -> place.toAbsolutePath().normalize())
                .flatMap(place -> MemberFiles.isMemberDirectory(place)
                        ? Stream.of(place, place.resolve("..").normalize())
                        : Stream.of(place))
                .flatMap(place -> Stream.concat(Stream.of(place), MemberFiles.find(place).stream()))
                .distinct()
                .toList();
    }

    /**
     * Returns the TLS files that a directory's configuration names but that do not exist; empty if it has no TLS
     * listener.
     */
    public static List<Path> missingIn(final Path directory) {
        final Settings own = Settings.ofFile(directory.resolve(Settings.FILE));
        return own.string(Key.TLS_ENDPOINT).isBlank()
                ? List.of()
                : Stream.concat(SERVER_PAIR.stream(), OTHER_FILES.stream())
                        .map(own::string)
                        .filter(name -> !name.isBlank())
                        .map(directory::resolve)
                        .distinct()
                        .filter(file -> !Files.exists(file))
                        .toList();
    }

    /**
     * Copies or issues the TLS files for a new server's directory.
     *
     * @param member the new member, or null for a standalone server.
     */
    public void copyToServer(final Path target, final MemberEndpoints.@Nullable Member member) {
        if (!settings.string(Key.TLS_ENDPOINT).isBlank()
                && SERVER_PAIR.stream().map(settings::string).allMatch(OldCertificates::isInside)) {
            copyOrIssuePair(target, member);
        }
        Stream.concat(OTHER_FILES.stream().map(settings::string), Stream.of(CertificateAuthority.CERTIFICATE))
                .filter(OldCertificates::isInside)
                .forEach(name -> directories.stream()
                        .map(directory -> DataDirectory.file(directory, name))
                        .filter(Files::exists)
                        .findFirst()
                        .ifPresent(file -> PemFiles.copy(file, target.resolve(name))));
    }

    /**
     * Copies the CA and the client directories, so that the new directory can replace the one that {@code init} wrote.
     *
     * @param connect the clients' new {@code client.connect}, or empty to keep the old value.
     */
    public void copyShared(final Path target, final String connect, final Secrets secrets) {
        authority().ifPresent(authority -> authority.save(target));
        for (final MachineSecrets role : MachineSecrets.values()) {
            directories.stream()
                    .map(root -> new ClientDirectory(root, role).path())
                    .filter(old -> Files.exists(old.resolve(Settings.FILE)))
                    .findFirst()
                    .ifPresent(old -> {
                        final ClientDirectory copy = new ClientDirectory(target, role);
                        copyClient(old, copy.path(), connect);
                        copy.writeSecret(secrets);
                    });
        }
        directories.stream()
                .flatMap(root -> ClientDirectory.named(root).stream())
                .forEach(old -> {
                    final Path copy = ClientDirectory.parent(target).resolve(old.getFileName());
                    if (Files.exists(old.resolve(Settings.FILE)) && !Files.exists(copy)) {
                        copyClient(old, copy, connect);
                    }
                });
    }

    private static void copyClient(final Path old, final Path target, final String connect) {
        final Map<Key, String> values =
                Settings.ofFile(old.resolve(Settings.FILE)).explicitValues();
        if (!connect.isEmpty()) {
            values.put(Key.CLIENT_CONNECT, connect);
        }
        ClientDirectory.writeSettings(target, values);
        Stream.of(CertificateAuthority.CERTIFICATE, ClientDirectory.CERTIFICATE, ClientDirectory.KEY)
                .filter(name -> Files.exists(old.resolve(name)))
                .forEach(name -> PemFiles.copy(old.resolve(name), target.resolve(name)));
    }

    private void copyOrIssuePair(final Path target, final MemberEndpoints.@Nullable Member member) {
        final Optional<Path> source = member == null
                ? withValidPair(_ -> true)
                : withValidPair(directory -> belongedTo(directory, member))
                        .or(() -> withValidPair(
                                directory -> PemFiles.isFor(certificate(directory), TlsSetup.name(member.host()))));
        if (source.isPresent()) {
            SERVER_PAIR.stream()
                    .map(settings::string)
                    .forEach(name -> PemFiles.copy(DataDirectory.file(source.get(), name), target.resolve(name)));
        } else if (member != null && !settings.string(Key.TLS_KEY).equals(settings.string(Key.TLS_CERTIFICATE))) {
            authority()
                    .ifPresent(authority -> authority.issueToServer(
                            target.resolve(settings.string(Key.TLS_CERTIFICATE)),
                            target.resolve(settings.string(Key.TLS_KEY)),
                            TlsSetup.names(member.host(), List.of()),
                            CertificateAuthority.DEFAULT_DAYS));
        }
    }

    private Optional<Path> withValidPair(final Predicate<Path> isWanted) {
        return withPair()
                .filter(directory -> PemFiles.expiry(certificate(directory)).isAfter(Instant.now()))
                .filter(isWanted)
                .findFirst();
    }

    private Stream<Path> withPair() {
        return directories.stream()
                .filter(directory -> SERVER_PAIR.stream()
                        .allMatch(key -> Files.exists(DataDirectory.file(directory, settings.string(key)))));
    }

    private X509Certificate certificate(final Path directory) {
        return PemFiles.certificates(DataDirectory.file(directory, settings.string(Key.TLS_CERTIFICATE)))
                .getFirst();
    }

    /**
     * Returns whether a directory belonged to a member with the same ID and host. Its certificate is then kept
     * regardless of the names in it, because clients may use other names than the members do.
     */
    private boolean belongedTo(final Path directory, final MemberEndpoints.Member member) {
        final String old = settings.string(Key.CLUSTER_MEMBERS);
        return !old.isEmpty()
                && MemberFiles.configuredMember(directory).orElse(-1) == member.id()
                && MemberEndpoints.parse(old).members().stream()
                        .anyMatch(
                                each -> each.id() == member.id() && each.host().equalsIgnoreCase(member.host()));
    }

    /**
     * Returns the CA that issued the servers' current certificates, if it is found. Clients would not trust a CA that
     * the servers no longer use.
     */
    private Optional<CertificateAuthority> authority() {
        return directories.stream()
                .map(CertificateAuthority::in)
                .filter(Objects::nonNull)
                .filter(authority -> withPair().map(this::certificate).allMatch(authority::hasIssued))
                .findFirst();
    }

    private static boolean isInside(final String name) {
        return !name.isBlank()
                && !Path.of(name).isAbsolute()
                && !Path.of(name).normalize().startsWith("..");
    }
}
