package io.stowage.tools.cluster;

import io.aeron.CommonContext;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ClusterMembership;
import io.aeron.cluster.ClusterTool;
import io.aeron.exceptions.DriverTimeoutException;
import io.stowage.client.MemberAnswer;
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
 * Who is there of a cluster, by the word of members on this machine or of each member itself. The leader's word counts, for only it hears from all.
 *
 * @param leader       number of the leader; -1: none is known.
 * @param isByTheLeader whether the leader itself says so; a follower may not have heard yet that another one leads.
 * @param rows         the members, in the order of their numbers.
 */
record MembersView(int leader, boolean isByTheLeader, List<Row> rows) {
    private static final long QUERY_TIMEOUT_MS = 2_000;
    private static final long DRIVER_TIMEOUT_MS = 3_000;
    private static final String CLUSTER_DIRECTORY = "cluster";
    private static final String LEADER = "LEADER";
    private static final String FOLLOWER = "FOLLOWER";
    private static final String JOINING = "JOINING";
    private static final String SILENT = "SILENT";

    /** Keeps what is given. */
    MembersView {
        rows = List.copyOf(rows);
    }

    /**
     * One member.
     *
     * @param endpoint where clients reach it.
     * @param role     LEADER, FOLLOWER, JOINING: it takes part in an election still, and cannot stand in for another one; or SILENT: the leader has not heard of it
     *     lately, or it does not answer.
     * @param term     leadership term of its newest entry; null where it is not known.
     * @param position that it holds the log up to; null where no leader was asked on its own machine.
     */
    record Row(
            int member,
            String endpoint,
            String role,
            @Nullable Long term,
            @Nullable Long position) {}

    /**
     * Asks the members of these directories. The word of a leader counts, of several the one of the newest term: a leader that is cut
     * off in the middle of a snapshot takes itself for one until it hears of the others. Null where none of them runs.
     */
    static @Nullable MembersView ask(final List<Path> directories) {
        MembersView best = null;
        final Map<Integer, String> roles = new HashMap<>();
        for (final Path directory : directories) {
            final ClusterMembership membership =
                    isRunning(directory) ? MembersQuery.ask(clusterDirectory(directory), QUERY_TIMEOUT_MS) : null;
            if (membership == null) {
                // The leader still counts one that ended a moment ago.
                MemberFiles.livesIn(directory).ifPresent(member -> roles.put(member, SILENT));
            } else {
                if (membership.leaderMemberId == MembersQuery.NO_LEADER) {
                    roles.put(membership.memberId, JOINING);
                }
                final MembersView view = of(membership);
                final boolean isNewer =
                        view.isByTheLeader() && (best == null || !best.isByTheLeader() || view.term() > best.term());
                if (best == null || isNewer) {
                    best = view;
                }
            }
        }
        return best == null ? null : best.with(roles);
    }

    /**
     * What each member says when it is asked from afar. A leader that was deposed may not have heard of it yet: the newest term counts.
     *
     * @param joining those that are known to join; they answer nobody.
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

    /** Members of these directories that take part in an election, or wait until they may. */
    static Set<Integer> joining(final List<Path> directories) {
        return directories.stream()
                .filter(directory -> isRunning(directory)
                        ? MembersQuery.isInElection(MemberFiles.aeronDirectory(directory))
                        : LeaderWatch.noLeaderSince(MemberFiles.aeronDirectory(directory)) != null)
                .flatMap(directory ->
                        MemberFiles.configuredMember(directory).stream().boxed())
                .collect(Collectors.toSet());
    }

    /** How clients name the members. */
    String channel() {
        return rows.stream()
                .map(row -> row.member() + "=" + row.endpoint())
                .collect(Collectors.joining(",", "cluster:", ""));
    }

    /** Whether a member leads that is there. */
    boolean isLed() {
        return rows.stream().anyMatch(row -> row.role().equals(LEADER));
    }

    /** Whether the cluster can count on all members. */
    boolean isWhole() {
        return rows.stream()
                .allMatch(row -> row.role().equals(LEADER) || row.role().equals(FOLLOWER));
    }

    /** What members are by their own word. */
    private MembersView with(final Map<Integer, String> roles) {
        return new MembersView(
                leader,
                isByTheLeader,
                rows.stream()
                        .map(row -> new Row(
                                row.member(),
                                row.endpoint(),
                                roles.getOrDefault(row.member(), row.role()),
                                row.term(),
                                row.position()))
                        .toList());
    }

    /** Newest term of which it tells. */
    private long term() {
        return rows.stream()
                .map(Row::term)
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .max()
                .orElse(-1);
    }

    /** Whether a member of these directories runs, be it that it answers nobody. */
    static boolean isAnyAlive(final List<Path> directories) {
        return directories.stream().anyMatch(MembersView::isAlive);
    }

    private static boolean isAlive(final Path directory) {
        return MediaDriverProcess.isAlive(MemberFiles.aeronDirectory(directory));
    }

    /** Folder of a member's consensus module. */
    static File clusterDirectory(final Path directory) {
        return directory.resolve(CLUSTER_DIRECTORY).toFile();
    }

    /** Whether a member's media driver gives signs of life; one that was killed a moment ago still seems to, one that starts not yet. */
    static boolean isRunning(final Path directory) {
        final File driver = new File(MemberFiles.aeronDirectory(directory));
        try {
            return CommonContext.isDriverActive(driver, DRIVER_TIMEOUT_MS, silent -> {})
                    && ClusterTool.markFileExists(clusterDirectory(directory));
        } catch (final DriverTimeoutException starting) {
            return false;
        }
    }

    private static MembersView of(final ClusterMembership membership) {
        final boolean isByTheLeader = membership.memberId == membership.leaderMemberId;
        final List<Row> rows = new ArrayList<>();
        for (final ClusterMember member : membership.activeMembers) {
            rows.add(new Row(
                    member.id(),
                    member.ingressEndpoint(),
                    role(member, membership),
                    isByTheLeader ? known(member.leadershipTermId()) : null,
                    isByTheLeader ? known(member.logPosition()) : null));
        }
        return new MembersView(membership.leaderMemberId, isByTheLeader, rows);
    }

    /** Null of a member that the leader has never heard of. */
    private static @Nullable Long known(final long value) {
        return value < 0 ? null : value;
    }

    private static String role(final ClusterMember member, final ClusterMembership membership) {
        if (member.id() == membership.leaderMemberId) {
            return LEADER;
        }
        final long silenceNs = membership.currentTimeNs - member.timeOfLastAppendPositionNs();
        final boolean isHeard = membership.memberId != membership.leaderMemberId
                || silenceNs < TimeUnit.MILLISECONDS.toNanos(DRIVER_TIMEOUT_MS);
        return isHeard ? FOLLOWER : SILENT;
    }
}
