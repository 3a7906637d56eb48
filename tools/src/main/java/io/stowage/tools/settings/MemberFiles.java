package io.stowage.tools.settings;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.cluster.members.MembersQuery;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates and finds the data directories of cluster members. Each has the shared secrets and a configuration that lists
 * all members. The clients' secrets files are in the common parent directory.
 */
public final class MemberFiles {
    private static final Pattern NAME = Pattern.compile("member-(\\d+)");
    /** Name of the secrets file in a data directory. */
    public static final String SECRETS = "secrets";

    private MemberFiles() {}

    /**
     * Creates the data directories of all members, with new secrets. It overwrites nothing.
     *
     * @param root the parent of the members' directories.
     * @param settings additional settings for every member.
     * @return the data directories, ordered by member ID.
     * @throws ToolException if one already exists or cannot be written.
     */
    public static List<Path> write(
            final Path root, final MemberEndpoints endpoints, final UUID clusterId, final Map<Key, String> settings) {
        return write(
                root,
                endpoints,
                clusterId,
                member -> settings,
                Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), endpoints.ids()));
    }

    /**
     * Creates the data directories of all members, with the given secrets. It overwrites nothing.
     *
     * @param root the parent of the members' directories.
     * @param settings returns a member's additional settings.
     * @return the data directories, ordered by member ID.
     */
    public static List<Path> write(
            final Path root,
            final MemberEndpoints endpoints,
            final UUID clusterId,
            final Function<MemberEndpoints.Member, Map<Key, String>> settings,
            final Secrets secrets) {
        for (final MemberEndpoints.Member member : endpoints.members()) {
            if (Files.exists(directory(root, member.id()))) {
                refuse(directory(root, member.id()));
            }
        }
        MachineSecrets.existing(root).forEach(MemberFiles::refuse);
        final List<Path> directories = new ArrayList<>();
        for (final MemberEndpoints.Member member : endpoints.members()) {
            final Path directory = directory(root, member.id());
            final Map<Key, String> values = new EnumMap<>(Key.class);
            values.putAll(settings.apply(member));
            values.put(Key.SERVER_CLUSTER_ID, clusterId.toString());
            values.put(Key.CLUSTER_MEMBERS, endpoints.toString());
            values.put(Key.CLUSTER_MEMBER, Integer.toString(member.id()));
            try {
                OwnerOnly.createDirectory(directory);
                DurableFiles.write(
                        directory.resolve(Settings.FILE),
                        ConfigurationFile.text(values),
                        StandardOpenOption.CREATE_NEW);
            } catch (final IOException e) {
                throw new ToolException(directory + " cannot be written: " + FileErrors.describe(e, directory), e);
            }
            SecretsFile.write(directory.resolve(SECRETS), secrets);
            directories.add(directory);
        }
        MachineSecrets.write(root, secrets);
        try {
            DurableFiles.forceDirectory(root);
        } catch (final IOException e) {
            throw new ToolException(root + " cannot be written: " + FileErrors.describe(e, root), e);
        }
        return directories;
    }

    private static void refuse(final Path existing) {
        throw new ToolException(
                existing + " already exists and was not changed; choose another directory with --dir, or move it away");
    }

    /** Returns the path of a member's data directory under {@code root}, which need not exist. */
    public static Path directory(final Path root, final int member) {
        return root.resolve("member-" + member);
    }

    /** Returns whether a directory is named {@code member-N} for the given member. */
    public static boolean isOf(final Path directory, final int member) {
        return directory.endsWith("member-" + member);
    }

    /** Returns whether a directory is named {@code member-N} for any N. */
    public static boolean isMemberDirectory(final Path directory) {
        return directory.getFileName() != null && number(directory) >= 0;
    }

    /**
     * Returns the Aeron directory that a member was last started with. Before its first start, returns the configured
     * or default one.
     */
    public static String aeronDirectory(final Path directory) {
        final String used =
                MembersQuery.aeronDirectory(directory.resolve("cluster").toFile());
        if (used != null) {
            return used;
        }
        final Path file = directory.resolve(Settings.FILE);
        final String configured =
                Settings.load(Files.exists(file) ? file : null, Map.of()).string(Key.MEDIA_AERON_DIRECTORY);
        return configured.isEmpty() ? MediaContext.defaultAeronDirectoryName(directory) : configured;
    }

    /**
     * Returns the ID of the member whose state is in a data directory. The result is empty if no member has started
     * there, or if the member list has moved it, so that it may run elsewhere.
     */
    public static OptionalInt residentMember(final Path directory) {
        final OptionalInt member = configuredMember(directory);
        final boolean isHere = member.isPresent()
                && Files.exists(directory.resolve("cluster"))
                && MemberListFile.read(directory).host(member.getAsInt()).isEmpty();
        return isHere ? member : OptionalInt.empty();
    }

    /**
     * Returns the member ID from a directory's configuration, or else from its last start; empty if neither has one.
     */
    public static OptionalInt configuredMember(final Path directory) {
        final Path file = directory.resolve(Settings.FILE);
        final String configured =
                Settings.load(Files.exists(file) ? file : null, Map.of()).string(Key.CLUSTER_MEMBER);
        return configured.isEmpty()
                ? HostDirectory.memberNumber(directory)
                : OptionalInt.of(Integer.parseInt(configured));
    }

    /**
     * Finds the local members' data directories: the {@code member-N} subdirectories of {@code path}, or else
     * {@code path} itself if it is a data directory.
     *
     * @return the directories ordered by member ID; empty if there are none.
     */
    public static List<Path> find(final Path path) {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> below = Files.list(path)) {
            final List<Path> many = below.filter(each -> number(each) >= 0)
                    .sorted((one, other) -> Integer.compare(number(one), number(other)))
                    .toList();
            final boolean isOfOne = Files.exists(path.resolve(Settings.FILE))
                    || HostDirectory.memberNumber(path).isPresent();
            return many.isEmpty() && isOfOne ? List.of(path) : many;
        } catch (final IOException e) {
            throw new ToolException(path + " cannot be read: " + FileErrors.describe(e, path), e);
        }
    }

    private static int number(final Path directory) {
        final Matcher matcher = NAME.matcher(directory.getFileName().toString());
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : -1;
    }
}
