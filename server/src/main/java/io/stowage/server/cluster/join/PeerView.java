package io.stowage.server.cluster.join;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * What a member knows of the others after a round of queries. Each reply has its time, so the view also ages if no new
 * round ends.
 *
 * @param isFirstRoundOver whether every running member has had a chance to reply.
 * @param replies the last reply of each member, however old.
 * @param tooOld the IDs of the members that run a version before 0.8. They count as not replying.
 * @param logStarts the position from which each member's archive retains the log, by member ID. They are asked only while this member has no leader.
 * @param refusing how many members reject this one's secret.
 * @param addressChange empty unless this member's name now resolves to another of its addresses; then it names both.
 */
public record PeerView(
        boolean isFirstRoundOver,
        List<Reply> replies,
        Set<Integer> tooOld,
        Map<Integer, Long> logStarts,
        long refusing,
        String addressChange) {
    /** For how long after its last query a process is reported to another with the same member ID. */
    public static final long DUPLICATE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    public static final PeerView NONE = new PeerView(false, List.of(), Set.of(), Map.of(), 0, "");

    /**
     * A member's reply.
     *
     * @param expiresAtNs counted from the query, so that a delayed reply does not look new.
     * @param duplicateAddress where it has seen another process with this member's ID, or empty.
     */
    public record Reply(PeerState state, long expiresAtNs, String duplicateAddress) {}

    public JoinRules rules(final int size, final PeerState own, final long nowNs) {
        final List<PeerState> current = new ArrayList<>();
        final List<PeerState> lastKnown = new ArrayList<>();
        for (final Reply reply : replies) {
            lastKnown.add(reply.state);
            if (nowNs - reply.expiresAtNs < 0 && !tooOld.contains(reply.state.member())) {
                current.add(reply.state);
            }
        }
        return new JoinRules(size, own, current, lastKnown);
    }

    /** Names the members that are too old, and the remedy; empty if there are none. */
    public String refusal() {
        if (tooOld.isEmpty()) {
            return "";
        }
        return tooOld.stream().sorted().map(id -> "member " + id).collect(Collectors.joining(" and "))
                + " may neither vote nor lead with a version before 0.8: stop all members and upgrade them together,"
                + " or first upgrade them one at a time to 0.8";
    }

    /** Returns the address of a second process with this member's ID, if a current reply reports one. */
    public Optional<String> duplicateAddress(final long nowNs) {
        return replies.stream()
                .filter(reply -> nowNs - reply.expiresAtNs < 0 && !reply.duplicateAddress.isEmpty())
                .map(Reply::duplicateAddress)
                .findFirst();
    }
}
