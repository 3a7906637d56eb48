package io.stowage.tools.serve;

import io.stowage.client.internal.address.LocalServers;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.UdpEndpoint;
import io.stowage.server.host.HostContext;
import io.stowage.server.journal.MarkFile;
import io.stowage.server.session.Exposure;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.settings.NewDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who may use the server that {@code serve} or {@code up} runs, and launches it. A new directory gets secrets
 * and a login, which its owner's clients find through {@link LocalServers}. An older one admits whom it did, and
 * {@code stowage health} reports that.
 */
public final class ServerAccess implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ServerAccess.class);

    /** Marks a directory from before the login, because its feature level shows that only until it rises. */
    private static final String PREDATES_LOGIN = "predates-login";

    private final Settings settings;
    private final Path directory;
    private LocalServers.@Nullable Announcement announcement;

    private ServerAccess(final Settings settings, final Path directory) {
        this.settings = settings;
        this.directory = directory;
    }

    /**
     * Creates the secrets of a new directory, unless {@code isInsecure}. Call before the server's context is built.
     *
     * @throws ToolException if a new member has no secrets.
     */
    static ServerAccess prepare(final Settings settings, final Path directory, final boolean isInsecure) {
        final boolean isNew = NewDirectory.isNew(directory);
        if (isNew) {
            NewDirectory.makePrivate(directory);
        }
        if (isNew && !isInsecure && NewDirectory.lacksSecrets(settings, directory)) {
            final String members = settings.string(Key.CLUSTER_MEMBERS);
            if (members.isEmpty()) {
                NewDirectory.createSecrets(directory);
            } else if (MemberEndpoints.parse(members).areLoopback()) {
                // Secrets of its own would lock it out of its cluster. Other members refuse to start by themselves.
                throw new ToolException("a new member needs its cluster's secrets; copy the file 'secrets' of another"
                        + " member or of 'stowage init --members' to " + directory
                        + ". If the other members have none, add --insecure");
            }
        }
        return new ServerAccess(settings, directory);
    }

    /** Launches a standalone server. */
    public StandaloneServer launch(final StandaloneServer.Context context) {
        final String endpoint = settings.string(Key.SERVER_ENDPOINT);
        final UdpEndpoint udp = endpoint.isEmpty() ? null : UdpEndpoint.parse(endpoint);
        configure(context, udp != null && !udp.isLoopback(), false);
        if (udp != null) {
            announce(udp.host(), udp.port(), context.datagramPort());
        }
        final StandaloneServer server = StandaloneServer.launch(context);
        // Ports that the system has chosen are known only now.
        final String bound = server.endpoint();
        if (bound != null) {
            final UdpEndpoint actual = UdpEndpoint.parse(bound);
            announce(actual.host(), actual.port(), server.datagramPort());
        }
        return server;
    }

    /** Launches a cluster member. */
    ClusterMember launch(final ClusterMemberContext context) {
        final MemberEndpoints members = context.members();
        final MemberEndpoints.Member own = members.member(context.memberId());
        configure(context, !members.areLoopback(), members.size() > 1);
        // All members have the same secrets, and a client may name any of them.
        for (final MemberEndpoints.Member member : members.areLoopback() ? members.members() : List.of(own)) {
            announce(member.host(), member.port(), members.datagramPort(member.id()));
        }
        return ClusterMember.launch(context);
    }

    private void configure(final HostContext<?> context, final boolean isRemote, final boolean hasPeers) {
        final boolean keepsOpenListener = predatesLogin() && !settings.isSet(Key.ADMIN_LOGIN);
        context.needsAdminLogin(settings.isTrue(Key.ADMIN_LOGIN) && !keepsOpenListener);
        final Set<Exposure> exposures = EnumSet.of(Exposure.NO_SECRETS);
        if (keepsOpenListener && context.admin() != null) {
            exposures.add(Exposure.OPEN_ADMIN_LISTENER);
        }
        if (isRemote && !settings.isSet(Key.SESSION_REMOTE_WITHOUT_TLS)) {
            exposures.add(Exposure.PLAIN_CLIENTS);
        }
        final boolean isEncryptionDeclined = settings.isSet(Key.CLUSTER_ENCRYPTION)
                && settings.string(Key.CLUSTER_ENCRYPTION).equalsIgnoreCase("off");
        if (hasPeers && !isEncryptionDeclined) {
            exposures.add(Exposure.PLAIN_MEMBERS);
        }
        context.sessions().exposures(exposures);
        // Before the launch, because a client that is refused does not try again.
        try {
            announcement = LocalServers.announce(
                    Objects.requireNonNull(context.sessions().secretsFile()));
        } catch (final IOException e) {
            warnOfAnnouncement(e);
        }
        announce(ConnectOptions.aeronDirectory(directory, settings));
    }

    private boolean predatesLogin() {
        final Path marker = directory.resolve(PREDATES_LOGIN);
        if (Files.exists(marker)) {
            return true;
        }
        final MarkFile mark = MarkFile.read(directory);
        // A new directory has level 1 until its log begins.
        if (mark == null || mark.level() == FeatureLevel.V0_1 || mark.level() >= FeatureLevel.V0_9) {
            return false;
        }
        try {
            DurableFiles.replace(marker, "The console and metrics need no login until admin.login is set.\n");
        } catch (final IOException e) {
            LOGGER.warn(
                    "{} cannot be written, so a later start may require a login: {}", marker, FileErrors.describe(e));
        }
        return true;
    }

    private void announce(final String host, final int... ports) {
        for (final int port : ports) {
            if (port > 0) {
                announce(HostPort.bracketed(HostPort.unbracketed(host)) + ':' + port);
            }
        }
    }

    private void announce(final String address) {
        try {
            if (announcement != null) {
                announcement.add(address);
            }
        } catch (final IOException e) {
            warnOfAnnouncement(e);
        }
    }

    private static void warnOfAnnouncement(final IOException e) {
        LOGGER.warn("this user's programs will not find the secrets by themselves: {}", FileErrors.describe(e));
    }

    @Override
    public void close() {
        try {
            if (announcement != null) {
                announcement.close();
            }
        } catch (final IOException e) {
            LOGGER.debug("the next server removes {}", announcement, e);
        }
    }
}
