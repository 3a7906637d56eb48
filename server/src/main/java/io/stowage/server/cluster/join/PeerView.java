package io.stowage.server.cluster.join;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What a member knows of the others after a round of queries. Each reply has its time, so the view also ages if no new
 * round ends.
 *
 * @param isFirstRoundOver whether every running member has had a chance to reply.
 * @param replies the last reply of each member, however old.
 * @param archives what the members' archives retain, by member ID. They are asked only while this member has no leader.
 * @param refusing how many members reject this one's secret.
 * @param addressChange empty unless this member's name now resolves to another of its addresses; then it names both.
 */
public record PeerView(
        boolean isFirstRoundOver,
        List<Reply> replies,
        Map<Integer, Archive> archives,
        long refusing,
        String addressChange) {
    /** For how long after its last query a process is reported to another with the same member ID. */
    public static final long DUPLICATE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    public static final PeerView NONE = new PeerView(false, List.of(), Map.of(), 0, "");

    /**
     * A member's reply.
     *
     * @param expiresAtNs counted from the query, so that a delayed reply does not look new.
     * @param duplicateAddress where it has seen another process with this member's ID, or empty.
     */
    public record Reply(PeerState state, long expiresAtNs, String duplicateAddress) {}

    /** Whether a member's archive has a log, and the position from which it retains that. */
    public record Archive(boolean hasLog, long start) {}

    public JoinRules rules(final int size, final PeerState own, final long nowNs) {
        final List<PeerState> current = new ArrayList<>();
        final List<PeerState> lastKnown = new ArrayList<>();
        final Map<Integer, Boolean> earlier = new HashMap<>();
        archives.forEach((id, archive) -> earlier.put(id, archive.hasLog));
        for (final Reply reply : replies) {
            lastKnown.add(reply.state);
            earlier.remove(reply.state.member());
            if (nowNs - reply.expiresAtNs < 0) {
                current.add(reply.state);
            }
        }
        return new JoinRules(size, own, current, lastKnown, earlier);
    }

    /** Returns the address of a second process with this member's ID, if a current reply reports one. */
    public Optional<String> duplicateAddress(final long nowNs) {
        return replies.stream()
                .filter(reply -> nowNs - reply.expiresAtNs < 0 && !reply.duplicateAddress.isEmpty())
                .map(Reply::duplicateAddress)
                .findFirst();
    }
}
