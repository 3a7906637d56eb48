package io.stowage.server.health;

import io.stowage.client.internal.access.MemberAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates the findings for unresponsive members, and for a server or cluster that does not respond at all. */
public final class UnresponsiveFindings {
    private UnresponsiveFindings() {}

    /**
     * Returns the diagnosis for a client that gets no reply, and so cannot query the state.
     *
     * @param members the members' replies to a probe; empty for a standalone server.
     * @param running the members found to be running, including those that cannot reply during an election.
     * @param note additional information from a member on this machine, or an empty string.
     * @param why the client's error message.
     */
    public static Diagnosis ofAll(
            final List<MemberAnswer> members, final Set<Integer> running, final String note, final String why) {
        final String end = note.isEmpty() ? "" : "; " + note;
        final List<Finding> findings = new ArrayList<>();
        ofMembers(members, running, end).ifPresent(findings::add);
        if (findings.stream().noneMatch(finding -> finding.level() == Level.ERROR)) {
            findings.addFirst(Finding.of(HealthCode.NO_ANSWER, findings.isEmpty() ? why + end : why, List.of()));
        }
        return new Diagnosis(List.copyOf(findings));
    }

    /** Returns the finding, if any, for the unresponsive members of a cluster that is still serving. */
    static Optional<Finding> ofMembers(final List<MemberAnswer> members) {
        return ofMembers(members, Set.of(), "");
    }

    private static Optional<Finding> ofMembers(
            final List<MemberAnswer> members, final Set<Integer> running, final String end) {
        final List<Concern> unresponsive = members.stream()
                .filter(member -> !member.isHeard() && !running.contains(member.member()))
                .map(member -> Concern.of("member", member.member(), member.endpoint()))
                .toList();
        if (unresponsive.isEmpty()) {
            return Optional.empty();
        }
        final int spare = members.size() - unresponsive.size() - (members.size() / 2 + 1);
        final String left;
        if (spare < 0) {
            left = "no majority is left";
        } else if (spare == 0) {
            left = "the cluster stops if it loses one more";
        } else {
            left = "the cluster can lose " + spare + " more";
        }
        return Optional.of(new Finding(
                HealthCode.MEMBER_SILENT,
                spare < 0 ? Level.ERROR : Level.WARN,
                Figures.count(unresponsive.size(), "member") + " of " + members.size() + " unresponsive; " + left + end,
                unresponsive));
    }
}
