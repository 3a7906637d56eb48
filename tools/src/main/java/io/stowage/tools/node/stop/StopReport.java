package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.StopResult;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.SpreadQueries;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.SpreadReportState;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopBasis;
import io.stowage.codecs.TroubleKind;
import io.stowage.common.status.Lines;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.drain.StopSet;
import io.stowage.tools.drain.UnexplainedOption;
import io.stowage.tools.node.stop.StopCheck.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer to whether a set of nodes may stop, with readable reasons.
 *
 * @param cautions warnings that apply even if the answer is yes.
 * @param emsToQuery the extent managers that could resolve a "not known" answer.
 * @param ems the server's result for each extent manager; empty if the answer was inferred locally.
 * @param awaitsCount whether a needed extent count is likely to arrive soon, although the server did not wait for it.
 * @param unreadableNow the extents of the whole cluster that are unreadable already.
 */
record StopReport(
        Answer answer,
        List<String> reasons,
        List<String> cautions,
        List<Integer> emsToQuery,
        List<StopResult.Em> ems,
        boolean awaitsCount,
        long unreadableNow) {

    static StopReport notKnown(final List<String> reasons, final List<String> cautions) {
        return new StopReport(Answer.NOT_KNOWN, reasons, cautions, List.of(), List.of(), false, 0);
    }

    private static long unreadableNow(final BlockingQueries state) {
        return new SpreadQueries(state)
                .spread().stream().mapToLong(SpreadRow::unreadable).sum();
    }

    /**
     * Infers whether the nodes may stop from the server's per-chunk totals and known faults, without asking the extent
     * managers.
     */
    static StopReport inferred(final BlockingQueries state, final StopSet set) {
        final Fleet fleet = Fleet.of(state);
        final StopCheck check = new StopCheck(state, fleet, set.chunks(fleet));
        return new StopReport(check.answer(), check.reasons(), List.of(), check.emsToQuery(), List.of(), false, 0);
    }

    /**
     * Builds the report on whether nodes may stop from the server's answer, which must not be PENDING. A "yes" becomes
     * "not known" if an extent manager's space report was refused and it has not counted its extents; "not known"
     * becomes "no" if the segment totals prove it.
     */
    static StopReport of(final BlockingQueries state, final StopSet set, final StopResult result) {
        final List<StopResult.Em> ems = result.ems();
        final long unreadableNow = unreadableNow(state);
        if (result.answer() == StopAnswer.NO) {
            final List<String> reasons = ems.stream()
                    .filter(em -> em.unreadable() + em.unwritable() > 0)
                    .map(em -> name(em.em())
                            + ' '
                            + (em.unreadable() > 0 ? unreadable(em, unreadableNow) : belowQuorum(em)))
                    .collect(Collectors.toCollection(ArrayList::new));
            reasons.addAll(othersOutOfService(state, set));
            return new StopReport(Answer.NO, reasons, List.of(), List.of(), ems, false, unreadableNow);
        }
        // Refused reports are no part of the replicated state, so the server's answer ignores them.
        final List<Integer> refused = new ClusterQueries(state)
                .troubles().stream()
                        .filter(fault -> fault.kind() == TroubleKind.REPORT_REFUSED)
                        .map(TroubleRow::subject)
                        .filter(id -> ems.stream().noneMatch(em -> em.em() == id && em.basis() == StopBasis.COUNTED))
                        .toList();
        if (result.answer() == StopAnswer.YES && refused.isEmpty()) {
            return yes(ems, unreadableNow);
        }
        final StopReport bySums = inferred(state, set);
        if (result.answer() != StopAnswer.YES && bySums.answer() == Answer.NO) {
            return new StopReport(Answer.NO, bySums.reasons(), List.of(), List.of(), ems, false, unreadableNow);
        }
        final List<String> reasons = ems.stream()
                .filter(StopReport::isUncertain)
                .map(em -> name(em.em()) + ' ' + finding(em))
                .collect(Collectors.toCollection(ArrayList::new));
        refused.forEach(id -> reasons.add(name(id) + " may hold anything there: its last space report was refused"));
        if (ems.stream().anyMatch(em -> em.basis() == StopBasis.OTHERS_UNAVAILABLE)) {
            reasons.addAll(othersOutOfService(state, set));
        }
        if (ems.stream().anyMatch(em -> em.basis() == StopBasis.UNEXPLAINED_SEGMENTS)) {
            reasons.addAll(UnexplainedOption.marks(state, chunkIds(state, set)));
        }
        final List<Integer> emsToQuery = Stream.concat(
                        ems.stream().filter(StopReport::isUncertain).map(StopResult.Em::em), refused.stream())
                .distinct()
                .sorted()
                .toList();
        final boolean awaitsCount = result.answer() == StopAnswer.YES
                && new ManagerQueries(state)
                        .reporters().stream()
                                .anyMatch(
                                        row -> row.state() == SpreadReportState.CURRENT && refused.contains(row.em()));
        return new StopReport(Answer.NOT_KNOWN, reasons, List.of(), emsToQuery, ems, awaitsCount, unreadableNow);
    }

    private static StopReport yes(final List<StopResult.Em> ems, final long unreadableNow) {
        final List<String> cautions = new ArrayList<>();
        if (unreadableNow > 0) {
            cautions.add("unreadable already: " + Text.count(unreadableNow, "extent") + " on other nodes");
        }
        for (final StopResult.Em em : ems) {
            if (em.unwritable() > 0) {
                cautions.add(name(em.em()) + ' ' + belowQuorum(em));
            }
            if (em.lastCopy() > 0) {
                cautions.add(name(em.em()) + " has " + Text.count(em.lastCopy(), "extent")
                        + " that would be left without redundancy");
            }
        }
        final List<String> reasons = ems.isEmpty()
                ? List.of("nothing is read from there")
                : ems.stream().map(em -> name(em.em()) + ' ' + finding(em)).toList();
        return new StopReport(Answer.YES, reasons, cautions, List.of(), ems, false, unreadableNow);
    }

    /**
     * Returns whether some extent manager cannot confirm that the nodes may stop until its data is placed differently
     * or it is upgraded, so that waiting will not help.
     */
    boolean isPermanentlyUnknown() {
        return ems.stream()
                .anyMatch(em -> em.basis() == StopBasis.SEVERAL_SEGMENTS
                        || em.basis() == StopBasis.SINGLE_SEGMENTS
                        || em.basis() == StopBasis.TOO_OLD);
    }

    /** Returns whether the answer is not yes because of the write quorum, and no extent is known to become unreadable. */
    boolean objectsOnlyToWrites() {
        return answer != Answer.YES
                && ems.stream().allMatch(em -> em.unreadable() == 0)
                && ems.stream()
                        .anyMatch(em ->
                                answer == Answer.NO ? em.unwritable() > 0 : em.basis() == StopBasis.WRITES_NOT_COUNTED);
    }

    boolean leavesLastCopies() {
        return ems.stream().anyMatch(em -> em.lastCopy() > 0);
    }

    StopReport withCautions(final List<String> more) {
        return new StopReport(
                answer,
                reasons,
                Stream.concat(cautions.stream(), more.stream()).toList(),
                emsToQuery,
                ems,
                awaitsCount,
                unreadableNow);
    }

    int exitCode() {
        return switch (answer) {
            case YES -> ExitCode.OK;
            case NO -> ExitCode.NO;
            case NOT_KNOWN -> ExitCode.NOT_KNOWN;
        };
    }

    /** Returns the first three reasons on one line. */
    String summary() {
        return String.join("; ", reasons.subList(0, Math.min(3, reasons.size())))
                + (reasons.size() > 3 ? "; and " + (reasons.size() - 3) + " more" : "");
    }

    Map<String, @Nullable Object> json(final StopSet set) {
        return Json.object(
                "answer", answer,
                "nodes", set.ids(),
                "reasons", reasons,
                "ask", emsToQuery,
                "cautions", cautions,
                "extentManagers", ems);
    }

    private static boolean isUncertain(final StopResult.Em em) {
        return em.basis() == StopBasis.COUNTED ? em.unverified() > 0 : em.basis() != StopBasis.INFERRED;
    }

    private static String finding(final StopResult.Em em) {
        final String uncounted = "does not count its extents, and ";
        return switch (em.basis()) {
            case COUNTED -> em.unverified() > 0 ? unverified(em) : "has counted no extent that would become unreadable";
            case WRITES_NOT_COUNTED ->
                "may have extents that would fall below their write quorum, and needs an upgrade to count them";
            case INFERRED -> "has at most one segment of each extent there, may lose one, and misses none";
            case UNEXPLAINED_SEGMENTS -> "has unexplained segments there";
            case LISTING_DISKS -> "has just started and is still listing the disks";
            case AWAITED -> "has not answered in time";
            case UNRESPONSIVE -> "is unresponsive";
            case NO_SPACE_REPORT -> "has no current space report, and may hold anything there";
            case TOO_OLD -> uncounted + "may be too old to report stale segments: it does not support moves";
            case DEGRADED -> uncounted + "has missing or stale segments";
            case SINGLE_SEGMENTS -> uncounted + "may have extents of a single segment";
            case SEVERAL_SEGMENTS -> uncounted + "an extent may have several segments there";
            case OTHERS_UNAVAILABLE -> uncounted + "has data on other chunks that are out of service";
            default -> "is in a state that this version does not know";
        };
    }

    private static String unreadable(final StopResult.Em em, final long unreadableNow) {
        return "has " + Text.count(em.unreadable(), "extent")
                + (unreadableNow > 0 ? " there that would stay or become" : " that would become")
                + " unreadable, such as extent "
                + em.example();
    }

    private static String belowQuorum(final StopResult.Em em) {
        return "has " + Text.count(em.unwritable(), "extent") + " that would fall below the write quorum";
    }

    private static String unverified(final StopResult.Em em) {
        return "has " + Text.count(em.unverified(), "extent")
                + " that would depend on disks not verified since their restart";
    }

    private static List<String> othersOutOfService(final BlockingQueries state, final StopSet set) {
        final Fleet fleet = Fleet.of(state);
        final Set<Integer> stopping = Set.copyOf(set.ids());
        final List<String> others = fleet.chunks().stream()
                .filter(chunk -> !stopping.contains(chunk.node()) && StopCheck.isOutOfService(chunk))
                .map(chunk -> StopCheck.describeOutOfService(fleet, chunk))
                .toList();
        return others.isEmpty() ? List.of() : List.of("other chunks are out of service: " + Lines.abbreviate(others));
    }

    static List<Integer> chunkIds(final BlockingQueries state, final StopSet set) {
        return set.chunks(Fleet.of(state)).stream().map(ChunkRow::chunk).toList();
    }

    static String name(final int em) {
        return "extent manager " + Integer.toUnsignedString(em);
    }
}
