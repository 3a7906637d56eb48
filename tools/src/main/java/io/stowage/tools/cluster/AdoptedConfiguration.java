package io.stowage.tools.cluster;

import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.Target;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.tls.TlsEndpoint;
import io.stowage.tools.certificates.TlsSetup;
import io.stowage.tools.settings.AdminEndpoint;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives the configuration of the servers created by {@code adopt} or {@code restore} from that of an old server or
 * member. A server that keeps its address keeps all settings. Any other loses the machine-specific ones, and gets
 * listeners at its own address.
 *
 * @param old the settings that the state was written with.
 * @param members the members of the new cluster, or null for a standalone server.
 */
record AdoptedConfiguration(
        Settings old, boolean wasCluster, @Nullable MemberEndpoints members) {
    /** The settings that are never copied, because each new directory gets its own values. */
    private static final Set<Key> IDENTITY =
            EnumSet.of(Key.SERVER_CLUSTER_ID, Key.SERVER_SECRETS_FILE, Key.CLUSTER_MEMBERS, Key.CLUSTER_MEMBER);

    private static final Set<Key> MACHINE_SPECIFIC = EnumSet.of(
            Key.SERVER_ENDPOINT,
            Key.SERVER_DATAGRAM_PORT,
            Key.MEDIA_AERON_DIRECTORY,
            Key.MEDIA_EMBEDDED_DRIVER,
            Key.CLUSTER_NODE);

    /**
     * The agent's settings that describe one machine. They are copied, because machines are often alike, and an agent
     * without them would choose directories by itself.
     */
    private static final Set<Key> DISKS = EnumSet.of(
            Key.AGENT_POOL,
            Key.AGENT_CHUNKS,
            Key.AGENT_CHUNK_DIRECTORIES,
            Key.AGENT_PERFORMANCE_DIRECTORIES,
            Key.AGENT_SHARED_SPACE,
            Key.AGENT_SEPARATE_SPACE);

    /**
     * Returns the settings of a new standalone server. If it replaces a member, its TLS listener stays on that member's
     * host, because it inherits the member's certificate and clients.
     */
    Map<Key, String> ofServer() {
        return wasCluster ? moved("localhost", oldHost(), false, 0) : unmoved();
    }

    /** Returns the settings of one new member. */
    Map<Key, String> of(final MemberEndpoints all, final MemberEndpoints.Member member) {
        if (member.equals(oldMember())) {
            return withConnect(unmoved());
        }
        final boolean isHostShared = all.without(member.id()).members().stream()
                .anyMatch(other -> other.host().equalsIgnoreCase(member.host()));
        final Map<Key, String> values = moved(member.host(), member.host(), isHostShared, portShift(all, member));
        // A single server with TLS had no unencrypted traffic. While the level is held, an earlier version may read
        // this file.
        if (!wasCluster
                && !old.string(Key.TLS_ENDPOINT).isBlank()
                && old.constant(Key.UPGRADE_LEVEL, UpgradePolicy.values()) != UpgradePolicy.HOLD) {
            values.putIfAbsent(Key.CLUSTER_ENCRYPTION, "required");
        }
        // Agents that read this file must not all register as the old machine, or move their nodes to its rack.
        values.remove(Key.AGENT_ZONE);
        values.remove(Key.AGENT_RACK);
        values.remove(Key.AGENT_BRICK);
        values.remove(Key.AGENT_DATA_IP);
        values.remove(Key.AGENT_NODE_NAME);
        return values;
    }

    /**
     * Returns the value of {@code client.connect} that reaches the new servers over TLS; empty if it does not change,
     * or TLS is off.
     */
    String tlsConnect() {
        if (hasSameMembers() || old.string(Key.TLS_ENDPOINT).isBlank()) {
            return "";
        }
        final int port = TlsEndpoint.parse(old.string(Key.TLS_ENDPOINT)).port();
        final MemberEndpoints all = members;
        return TlsSetup.connect(
                all == null
                        ? List.of(new TlsEndpoint(oldHost(), port))
                        : all.members().stream()
                                .map(member -> TlsEndpoint.parse(member.host() + ':' + (port + portShift(all, member))))
                                .toList());
    }

    /**
     * Returns the names of the old server's explicit settings that at least one of the new directories lacks. The
     * cluster ID, membership and secrets file are not listed, because they are never copied.
     */
    List<String> notCopiedTo(final List<Path> directories) {
        final List<Settings> written = directories.stream()
                .map(directory -> Settings.ofFile(directory.resolve(Settings.FILE)))
                .toList();
        return unmoved().keySet().stream()
                .filter(key -> written.stream().anyMatch(each -> !each.isSet(key)))
                .map(Key::path)
                .toList();
    }

    /** Returns the names of the settings that describe the old machine, and that other machines get too. */
    List<String> toCheck() {
        final boolean hasOtherMachines =
                members != null && members.members().stream().anyMatch(member -> !member.equals(oldMember()));
        return hasOtherMachines
                ? DISKS.stream().filter(old::isSet).map(Key::path).toList()
                : List.of();
    }

    private Map<Key, String> unmoved() {
        final Map<Key, String> values = old.explicitValues();
        values.keySet().removeAll(IDENTITY);
        // The old members may have required it since they read this setting, and the new ones all start together.
        if (old.constant(Key.CLUSTER_ENCRYPTION, EncryptionMode.values()) == EncryptionMode.OPTIONAL) {
            values.put(Key.CLUSTER_ENCRYPTION, "required");
        }
        return values;
    }

    private Map<Key, String> moved(
            final String host, final String tlsHost, final boolean isHostShared, final int portShift) {
        final Map<Key, String> values = unmoved();
        values.keySet().removeAll(MACHINE_SPECIFIC);
        values.computeIfPresent(Key.ADMIN_ENDPOINT, (_, _) -> AdminEndpoint.movedTo(old, host, isHostShared));
        values.computeIfPresent(
                Key.TLS_ENDPOINT,
                (_, configured) -> configured.isBlank() ? configured : tlsAt(configured, tlsHost, portShift));
        return withConnect(values);
    }

    private Map<Key, String> withConnect(final Map<Key, String> values) {
        if (!hasSameMembers()) {
            values.computeIfPresent(
                    Key.CLIENT_CONNECT,
                    (_, configured) -> Target.isTls(configured) && !tlsConnect().isEmpty() ? tlsConnect() : null);
        }
        return values;
    }

    private String tlsAt(final String configured, final String host, final int portShift) {
        final TlsEndpoint listener = TlsEndpoint.parse(configured);
        final int port = listener.port() == 0 ? 0 : listener.port() + portShift;
        if (port < 0 || port > HostPort.MAX_PORT) {
            throw old.invalidValue(
                    Key.TLS_ENDPOINT,
                    "it would be port " + port + " on " + host + "; choose another with -D tls.endpoint=HOST:PORT");
        }
        return AdminEndpoint.movedHost(listener.host(), host) + ':' + port;
    }

    /**
     * Returns the amount to add to the old TLS port for a member. Redirects need the same offset between TLS port and
     * base port on all members. The old member, or else the first, keeps its TLS port.
     */
    private int portShift(final MemberEndpoints all, final MemberEndpoints.Member member) {
        final MemberEndpoints.Member previous = oldMember();
        final int anchor = previous == null ? 0 : Math.max(0, all.indexOf(previous.id()));
        return member.port() - all.members().get(anchor).port();
    }

    private boolean hasSameMembers() {
        final String list = old.string(Key.CLUSTER_MEMBERS);
        return members == null
                ? !wasCluster
                : !list.isEmpty() && MemberEndpoints.parse(list).equals(members);
    }

    private String oldHost() {
        final MemberEndpoints.Member previous = oldMember();
        return previous == null
                ? "localhost"
                : TlsEndpoint.parse(previous.ingress()).host();
    }

    /**
     * Returns the member that the old settings belong to, or null if they are a standalone server's or name no member.
     */
    private MemberEndpoints.@Nullable Member oldMember() {
        final String list = old.string(Key.CLUSTER_MEMBERS);
        return list.isEmpty()
                ? null
                : MemberEndpoints.parse(list).members().stream()
                        .filter(each -> Integer.toString(each.id()).equals(old.string(Key.CLUSTER_MEMBER)))
                        .findFirst()
                        .orElse(null);
    }
}
