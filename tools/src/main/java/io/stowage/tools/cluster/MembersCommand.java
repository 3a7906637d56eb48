package io.stowage.tools.cluster;

import io.stowage.client.internal.address.ServerChannel;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.NoAnswerException;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.health.MemberCensus;
import io.stowage.server.session.Secrets;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.settings.MemberFiles;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The base of the commands that query the members' roles without opening a session. A leader on this machine is queried
 * directly, and other members over Aeron or TLS.
 */
abstract class MembersCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    ConnectOptions connect() {
        return connect;
    }

    Terminal terminal() {
        return Invocation.of(spec).terminal();
    }

    /**
     * Returns the data directories of the members on this machine, or none if the command line selects a remote server.
     */
    List<Path> localMemberDirectories() {
        if (spec.commandLine().getParseResult().hasMatchedOption("--cluster")) {
            throw new ParameterException(
                    spec.commandLine(),
                    "this command opens no session, so it cannot check --cluster; leave the option out");
        }
        return connect.isRemote()
                ? List.of()
                : MemberFiles.find(connect.directory().path());
    }

    /**
     * Returns the roles of all members. A local leader knows them all. Otherwise each member is probed, because a
     * follower does not detect dead members.
     */
    MembersView view(final List<Path> localDirectories) {
        return connect.whenStarted(() -> viewNow(localDirectories));
    }

    /** Like {@link #view}, but throws if there is no leader and no member is starting. */
    MembersView viewWithLeader(final List<Path> localDirectories) {
        return connect.whenStarted(() -> {
            final MembersView view = viewNow(localDirectories);
            if (view.leader() < 0) {
                throw noLeader();
            }
            return view;
        });
    }

    private MembersView viewNow(final List<Path> localDirectories) {
        final MembersView own = MembersView.queryLocal(localDirectories);
        if (own != null && own.isFromLeader()) {
            return own;
        }
        final Set<Integer> joining = new HashSet<>(MembersView.joining(localDirectories));
        final MemberCensus census;
        if (own == null && joining.isEmpty() && connect.isTls()) {
            census = overTls();
        } else {
            final String channel = own == null ? channel(localDirectories) : own.channel();
            census = overAeron(channel, localDirectories);
            if (own == null && joining.isEmpty() && census.running().isEmpty()) {
                throw localDirectories.isEmpty()
                        ? new NoAnswerException(
                                "no member answers at " + channel + "; start them, or check hosts, ports and firewalls")
                        : noResponse(localDirectories);
            }
        }
        joining.addAll(census.running());
        return MembersView.of(census.answers(), joining);
    }

    static ToolException noLeader() {
        return new NoAnswerException(
                "no member leads at the moment; a majority of the members has to run and reach each other");
    }

    private MemberCensus overTls() {
        try (ServerConnection connection = connect.open()) {
            final MemberCensus census = connection.census(Map.of());
            if (census.answers().isEmpty()) {
                throw new ToolException(connection.serverName() + " is a standalone server, which has no members");
            }
            return census;
        }
    }

    private static MemberCensus overAeron(final String channel, final List<Path> localDirectories) {
        ServerChannel.check(channel);
        final Map<Integer, String> hosts = localDirectories.stream()
                .map(MemberListFile::read)
                .max(Comparator.comparingLong(ListedHosts::generation))
                .orElse(ListedHosts.NONE)
                .hosts();
        try (ServerConnection connection = ServerConnection.toMembers(
                MemberEndpoints.parse(channel.substring(channel.indexOf(':') + 1)),
                MemberCensus.TIMEOUT_NS,
                Secrets.NONE)) {
            return connection.census(hosts);
        }
    }

    /**
     * Returns the members' addresses as a {@code cluster:} channel, from the command line or else the configuration.
     * Throws if neither gives one.
     */
    private String channel(final List<Path> localDirectories) {
        final String connectOption = connect.connectOption();
        if (connectOption != null && !ServerChannel.isCluster(connectOption)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--connect takes the members of a cluster, as in cluster:0=host0:5710,1=host1:5710,2=host2:5710, not '"
                            + connectOption + "'; for TLS listeners, add --tls");
        }
        final Settings settings = connect.settings();
        final String configured = connectOption == null ? ConnectOptions.configured(settings) : connectOption;
        if (ServerChannel.isCluster(configured)) {
            return configured;
        }
        if (!settings.string(Key.CLUSTER_MEMBERS).isEmpty()) {
            return "cluster:" + settings.string(Key.CLUSTER_MEMBERS);
        }
        throw localDirectories.isEmpty()
                ? new ToolException(
                        "no cluster member found in " + connect.directory().path()
                                + "; give a member's data directory, or the parent directory of all members, with --dir, or the"
                                + " members with --connect cluster:0=HOST:PORT,...")
                : noResponse(localDirectories);
    }

    private ToolException noResponse(final List<Path> members) {
        final Path path = connect.directory().path();
        if (MembersView.isAnyAlive(members)) {
            return new NoAnswerException("a member in " + path
                    + " is running but does not answer: it is starting, or waiting for a majority; check that the others are"
                    + " running and can reach each other, and try again");
        }
        return new NoAnswerException("no member answers in " + path
                + "; start it with 'stowage serve', or try on the machine of another one");
    }
}
