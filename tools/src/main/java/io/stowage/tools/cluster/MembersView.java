package io.stowage.tools.cluster;

import io.aeron.CommonContext;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ClusterMembership;
import io.aeron.cluster.ClusterTool;
import io.aeron.exceptions.DriverTimeoutException;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.server.cluster.members.LeaderWatch;
import io.stowage.server.cluster.members.MembersQuery;
import io.stowage.server.driver.MediaDriverProcess;
import io.stowage.tools.settings.MemberFiles;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The roles of a cluster's members, as reported by the local members or by probing each member. The leader's view is
 * preferred, because only the leader receives messages from all members.
 *
 * @param leader the leader's member ID, or -1 if none is known.
 * @param isFromLeader whether the view comes from the leader itself; a follower's view may name a previous leader.
 * @param rows the members, ordered by ID.
 */
record MembersView(int leader, boolean isFromLeader, List<Row> rows) {
    private static final long QUERY_TIMEOUT_MS = 2_000;
    private static final long DRIVER_TIMEOUT_MS = 3_000;
    private static final String CLUSTER_DIRECTORY = "cluster";
    private static final String LEADER = "LEADER";
    private static final String FOLLOWER = "FOLLOWER";
    private static final String JOINING = "JOINING";
    private static final String SILENT = "SILENT";

    MembersView {
        rows = List.copyOf(rows);
    }

    /**
     * The status of one member.
     *
     * @param endpoint its client endpoint.
     * @param role LEADER; FOLLOWER; JOINING if it is still in an election and cannot yet take over from another member;
     *     or SILENT if it has not responded recently.
     * @param term the leadership term of its newest entry, or null if unknown.
     * @param position the end of its log, or null unless a leader on this machine was queried.
     */
    record Row(
            int member,
            String endpoint,
            String role,
            @Nullable Long term,
            @Nullable Long position) {}

    /**
     * Queries the local members in the given directories for all members' roles, and returns null if none responds. The
     * reply of the leader with the newest election term is preferred, because a partitioned leader may not know that it
     * was replaced.
     */
    static @Nullable MembersView queryLocal(final List<Path> directories) {
        MembersView best = null;
        final Map<Integer, String> roles = new HashMap<>();
        for (final Path directory : directories) {
            final ClusterMembership membership =
                    isRunning(directory) ? MembersQuery.query(clusterDirectory(directory), QUERY_TIMEOUT_MS) : null;
            if (membership == null) {
                // The leader still lists a member that has just exited as alive.
                MemberFiles.residentMember(directory).ifPresent(member -> roles.put(member, SILENT));
            } else {
                if (membership.leaderMemberId == MembersQuery.NO_LEADER) {
                    roles.put(membership.memberId, JOINING);
                }
                final MembersView view = of(membership);
                final boolean isNewer =
                        view.isFromLeader() && (best == null || !best.isFromLeader() || view.term() > best.term());
                if (best == null || isNewer) {
                    best = view;
                }
            }
        }
        return best == null ? null : best.with(roles);
    }

    /**
     * Derives the members' roles from their replies to remote probes. Only a leader of the newest election term counts,
     * because a replaced leader may not know it yet.
     *
     * @param joining the members known to be joining, which do not reply to probes.
     */
    static MembersView of(final List<MemberAnswer> answers, final Set<Integer> joining) {
        final long newestTerm =
                answers.stream().mapToLong(MemberAnswer::term).max().orElse(MemberAnswer.NONE);
        final List<Row> rows = new ArrayList<>();
        int leader = MembersQuery.NO_LEADER;
        for (final MemberAnswer answer : answers) {
            final String role;
            if (answer.isLeader() && answer.term() == newestTerm) {
                leader = answer.member();
                role = LEADER;
            } else if (answer.isLeader() || (!answer.isHeard() && joining.contains(answer.member()))) {
                role = JOINING;
            } else {
                role = answer.isHeard() ? FOLLOWER : SILENT;
            }
            rows.add(new Row(answer.member(), answer.endpoint(), role, known(answer.term()), null));
        }
        return new MembersView(leader, false, rows);
    }

    /** Returns the IDs of the members in these directories that are in an election, or waiting to join one. */
    static Set<Integer> joining(final List<Path> directories) {
        return directories.stream()
                .filter(directory -> isRunning(directory)
                        ? MembersQuery.isInElection(MemberFiles.aeronDirectory(directory))
                        : LeaderWatch.noLeaderSince(MemberFiles.aeronDirectory(directory)) != null)
                .flatMap(directory ->
                        MemberFiles.configuredMember(directory).stream().boxed())
                .collect(Collectors.toSet());
    }

    /** Returns the {@code cluster:} channel with which clients connect to these members. */
    String channel() {
        return rows.stream()
                .map(row -> row.member() + "=" + row.endpoint())
                .collect(Collectors.joining(",", "cluster:", ""));
    }

    /** Returns whether there is a responsive leader. */
    boolean hasLeader() {
        return rows.stream().anyMatch(row -> row.role().equals(LEADER));
    }

    /** Returns whether every member is the leader or a follower. */
    boolean areAllMembersUp() {
        return rows.stream()
                .allMatch(row -> row.role().equals(LEADER) || row.role().equals(FOLLOWER));
    }

    /** Returns a copy in which the given roles, observed on the local members, override the reported ones. */
    private MembersView with(final Map<Integer, String> roles) {
        return new MembersView(
                leader,
                isFromLeader,
                rows.stream()
                        .map(row -> new Row(
                                row.member(),
                                row.endpoint(),
                                roles.getOrDefault(row.member(), row.role()),
                                row.term(),
                                row.position()))
                        .toList());
    }

    /** Returns the highest Raft leadership term of any member, or -1 if none is known. */
    private long term() {
        return rows.stream()
                .map(Row::term)
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .max()
                .orElse(-1);
    }

    /** Returns whether a member's process is running in any of these directories, even if it is unresponsive. */
    static boolean isAnyAlive(final List<Path> directories) {
        return directories.stream().anyMatch(MembersView::isAlive);
    }

    private static boolean isAlive(final Path directory) {
        return MediaDriverProcess.isAlive(MemberFiles.aeronDirectory(directory));
    }

    /** Returns the directory of a member's consensus module. */
    static File clusterDirectory(final Path directory) {
        return directory.resolve(CLUSTER_DIRECTORY).toFile();
    }

    /**
     * Returns whether the directory has a cluster mark file and its member's media driver has a recent heartbeat. This
     * is still true just after a kill, and not yet true during startup.
     */
    static boolean isRunning(final Path directory) {
        final File driver = new File(MemberFiles.aeronDirectory(directory));
        try {
            return CommonContext.isDriverActive(driver, DRIVER_TIMEOUT_MS, ignored -> {})
                    && ClusterTool.markFileExists(clusterDirectory(directory));
        } catch (final DriverTimeoutException starting) {
            return false;
        }
    }

    private static MembersView of(final ClusterMembership membership) {
        final boolean isFromLeader = membership.memberId == membership.leaderMemberId;
        final List<Row> rows = new ArrayList<>();
        for (final ClusterMember member : membership.activeMembers) {
            rows.add(new Row(
                    member.id(),
                    member.ingressEndpoint(),
                    role(member, membership),
                    isFromLeader ? known(member.leadershipTermId()) : null,
                    isFromLeader ? known(member.logPosition()) : null));
        }
        return new MembersView(membership.leaderMemberId, isFromLeader, rows);
    }

    /** Returns the value, or null if it is negative, which means that the member has never reported it. */
    private static @Nullable Long known(final long value) {
        return value < 0 ? null : value;
    }

    private static String role(final ClusterMember member, final ClusterMembership membership) {
        if (member.id() == membership.leaderMemberId) {
            return LEADER;
        }
        final long sinceLastContactNs = membership.currentTimeNs - member.timeOfLastAppendPositionNs();
        final boolean isResponsive = membership.memberId != membership.leaderMemberId
                || sinceLastContactNs < TimeUnit.MILLISECONDS.toNanos(DRIVER_TIMEOUT_MS);
        return isResponsive ? FOLLOWER : SILENT;
    }
}
