package io.stowage.tools.settings;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.MediaContext;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.cluster.members.MembersQuery;
import io.stowage.server.config.Key;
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
 * The files that members of a cluster start with: for each a data directory with a configuration that names all of them, and the same
 * secrets; and beside them those of the machines that speak to members.
 */
public final class MemberFiles {
    private static final Pattern NAME = Pattern.compile("member-(\\d+)");
    /** Name of the secrets file in a data directory. */
    public static final String SECRETS = "secrets";

    private MemberFiles() {}

    /**
     * Writes the files of all members. Replaces nothing.
     *
     * @param root     folder that gets a folder for each member.
     * @param settings that their configurations have besides, the same for all.
     * @return their data directories, in the order of their numbers.
     * @throws ToolException if one of them is there already, or cannot be written.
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
     * The same with secrets that clients have already.
     *
     * @param root     folder that gets a folder for each member.
     * @param settings that the configuration of a member has besides.
     * @return their data directories, in the order of their numbers.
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
                OwnerOnly.createFolder(directory);
                DurableFiles.write(
                        directory.resolve(Settings.FILE),
                        ConfigurationFile.text(values),
                        StandardOpenOption.CREATE_NEW);
            } catch (final IOException e) {
                throw new ToolException(directory + " cannot be written: " + e.getMessage(), e);
            }
            SecretsFile.write(directory.resolve(SECRETS), secrets);
            directories.add(directory);
        }
        MachineSecrets.write(root, secrets);
        try {
            DurableFiles.forceFolder(root);
        } catch (final IOException e) {
            throw new ToolException(root + " cannot be written: " + e.getMessage(), e);
        }
        return directories;
    }

    private static void refuse(final Path existing) {
        throw new ToolException(
                existing + " already exists and was not changed; choose another directory with --dir, or move it away");
    }

    /** Data directory of a member below a common folder: path, whether it is there or not. */
    public static Path directory(final Path root, final int member) {
        return root.resolve("member-" + member);
    }

    /** Whether a data directory below a common folder is that of a member. */
    public static boolean isOf(final Path directory, final int member) {
        return directory.endsWith("member-" + member);
    }

    /** Whether a directory has the name of a member's below a common parent. */
    public static boolean isMemberDirectory(final Path directory) {
        return directory.getFileName() != null && number(directory) >= 0;
    }

    /**
     * Directory of a member's media driver: the one that it was last started with, wherever that setting came from. Before its first start, the one that its
     * configuration names, or the default.
     */
    public static String aeronDirectory(final Path directory) {
        final String used =
                MembersQuery.aeronDirectory(directory.resolve("cluster").toFile());
        if (used != null) {
            return used;
        }
        final Path file = directory.resolve(Settings.FILE);
        final String told =
                Settings.load(Files.exists(file) ? file : null, Map.of()).string(Key.MEDIA_AERON_DIRECTORY);
        return told.isEmpty() ? MediaContext.defaultAeronDirectoryName(directory) : told;
    }

    /**
     * Which member has its state in a data directory.
     *
     * @return its number; none where no member was started yet, or where it was moved by a member list, and may live elsewhere.
     */
    public static OptionalInt livesIn(final Path directory) {
        final OptionalInt member = configuredMember(directory);
        final boolean isHere = member.isPresent()
                && Files.exists(directory.resolve("cluster"))
                && MemberListFile.read(directory).host(member.getAsInt()).isEmpty();
        return isHere ? member : OptionalInt.empty();
    }

    /** The member's number, from its configuration or else from its last start; none if neither gives it. */
    public static OptionalInt configuredMember(final Path directory) {
        final Path file = directory.resolve(Settings.FILE);
        final String told =
                Settings.load(Files.exists(file) ? file : null, Map.of()).string(Key.CLUSTER_MEMBER);
        return told.isEmpty() ? HostDirectory.memberNumber(directory) : OptionalInt.of(Integer.parseInt(told));
    }

    /**
     * Finds the members of this machine: a data directory itself, or those below a common folder.
     *
     * @return data directories, in the order of their numbers; empty if there are none.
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
            throw new ToolException(path + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static int number(final Path directory) {
        final Matcher matcher = NAME.matcher(directory.getFileName().toString());
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : -1;
    }
}
