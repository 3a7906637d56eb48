package io.stowage.tools.connect;

import io.stowage.client.internal.address.ServerChannel;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.server.cluster.members.LeaderWatch;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Figures;
import io.stowage.server.health.MemberCensus;
import io.stowage.server.health.UnresponsiveFindings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Diagnoses why a command could not open a session, by probing the members and reading the local data directory. */
final class ConnectionDiagnosis {
    private ConnectionDiagnosis() {}

    /**
     * Diagnoses why a command could not reach the server. It waits for the members' replies to a probe, which can take
     * seconds.
     *
     * @param connection the transport; null if it could not be opened, in which case nothing is probed.
     * @param why the error message of the failed attempt.
     */
    static Diagnosis diagnose(
            final ConnectOptions options, final @Nullable ServerConnection connection, final String why) {
        if (connection == null) {
            return UnresponsiveFindings.ofAll(List.of(), Set.of(), "", why);
        }
        final Path directory = options.directory().ofServerOrMember();
        final Settings settings = options.settings();
        final boolean isLocalCluster =
                !options.isSpecified() || isListed(settings.string(Key.CLUSTER_MEMBERS), connection);
        final MemberCensus census = connection.censusIfKnown(
                isLocalCluster ? MemberListFile.read(directory).hosts() : Map.of());
        final boolean hasMemberHere =
                isLocalCluster && !settings.string(Key.CLUSTER_MEMBERS).isEmpty();
        return UnresponsiveFindings.ofAll(
                census.answers(), census.running(), hasMemberHere ? note(directory, settings) : "", why);
    }

    private static boolean isListed(final String members, final ServerConnection connection) {
        final String name = connection.serverName();
        return !members.isEmpty()
                && ServerChannel.isCluster(name)
                && MemberEndpoints.parse(members).equals(MemberEndpoints.parse(name.substring(name.indexOf(':') + 1)));
    }

    /**
     * Describes how long the local member has been without a leader, or returns an empty string if it has recorded no
     * such time.
     */
    private static String note(final Path directory, final Settings settings) {
        final Instant since = LeaderWatch.noLeaderSince(ConnectOptions.aeronDirectory(directory, settings));
        if (since == null) {
            return "";
        }
        final String member = settings.string(Key.CLUSTER_MEMBER);
        return (member.isEmpty() ? "this machine's member" : "member " + member) + " knows no leader since " + since
                + " (" + Figures.duration(Math.max(0, System.currentTimeMillis() - since.toEpochMilli())) + ")";
    }
}
