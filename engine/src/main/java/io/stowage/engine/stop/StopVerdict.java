package io.stowage.engine.stop;

import io.stowage.codecs.CheckStopReplyEncoder;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopBasis;
import io.stowage.engine.slots.ExtentManagerLiveness;
import io.stowage.engine.spread.SpreadReports;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Answer;
import io.stowage.engine.state.ExtentManagerTable.Safety;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.StopCheckTable;
import io.stowage.engine.state.StopCheckTable.Field;
import io.stowage.engine.state.StopNodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.UnexplainedSegments;
import io.stowage.engine.table.RowTable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a set of nodes can be stopped safely, from the evidence of all extent managers. YES requires proof
 * from every one whose data may depend on the nodes.
 */
final class StopVerdict {
    /** How long extent managers have to answer whether nodes can be stopped safely. */
    static final long ANSWER_TIMEOUT_MS = 30_000;

    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final StopCheckTable checks;
    private final SpreadReports reports;
    private final StopInference inference;
    private final UncountedWrites uncountedWrites;
    private final ChunkTable chunks;
    private final StopNodeTable sets;
    private final UnexplainedSegments unexplained;
    private final ExtentManagerLiveness liveness;

    /** The evidence for each extent manager row, or null if it has no data on the nodes. */
    private final @Nullable StopBasis[] bases;

    private int affectedCount;

    /** Whether the last evaluation required the write quorum. */
    private boolean protectsWrites;

    StopVerdict(final Tables tables) {
        cluster = tables.cluster;
        ems = tables.ems;
        checks = tables.stopChecks;
        chunks = tables.chunks;
        sets = tables.stopNodes;
        unexplained = new UnexplainedSegments(tables);
        liveness = new ExtentManagerLiveness(tables);
        reports = new SpreadReports(tables);
        inference = new StopInference(tables);
        uncountedWrites = new UncountedWrites(tables);
        bases = new StopBasis[ems.capacity()];
    }

    StopAnswer evaluate(
            final int check, final boolean ignoresUnexplained, final boolean allowsBlockedWrites, final long nowMs) {
        protectsWrites = !allowsBlockedWrites && cluster.level() >= FeatureLevel.V0_9;
        boolean isAwaited = false;
        boolean isUnknown = false;
        boolean isRefuted = false;
        affectedCount = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            final StopBasis ofTable = ems.isUsed(em) ? basisOf(em, check, nowMs) : null;
            final StopBasis ofDisks = ignoresUnexplained ? ofTable : withUnexplained(ofTable, em, check, nowMs);
            final StopBasis basis = ofDisks == StopBasis.COUNTED ? withUncounted(em, check) : ofDisks;
            bases[em] = basis;
            if (basis == StopBasis.COUNTED) {
                isRefuted |= harmed(em, check) > 0;
                isAwaited |= ems.answer(em, check, Answer.UNVERIFIED) > 0;
            } else if (basis == StopBasis.AWAITED || basis == StopBasis.LISTING_DISKS) {
                isAwaited = true;
            } else {
                isUnknown |= basis != null && basis != StopBasis.INFERRED;
            }
            affectedCount += basis == null ? 0 : 1;
        }
        if (isRefuted) {
            return StopAnswer.NO;
        } else if (isAwaited && nowMs - checks.get(check, Field.REQUESTED_AT) < ANSWER_TIMEOUT_MS) {
            return StopAnswer.PENDING;
        }
        return isAwaited || isUnknown ? StopAnswer.NOT_KNOWN : StopAnswer.YES;
    }

    /** Returns how many of the extents that an extent manager has counted forbid the stop. */
    long harmed(final int em, final int check) {
        return ems.answer(em, check, Answer.UNREADABLE) + (protectsWrites ? Math.max(0, ems.unwritable(em, check)) : 0);
    }

    /** An extent manager of 0.8 counts neither blocked writes nor the extents that are unreadable already. */
    private StopBasis withUncounted(final int em, final int check) {
        if (cluster.level() < FeatureLevel.V0_9
                || ems.unwritable(em, check) != ExtentManagerTable.NOT_COUNTED
                || harmed(em, check) > 0) {
            return StopBasis.COUNTED;
        } else if (reports.hasUnreadable(em)) {
            return StopBasis.DEGRADED;
        }
        return protectsWrites && uncountedWrites.mayBeBlocked(em, ems.answer(em, check, Answer.LAST_COPY))
                ? StopBasis.WRITES_NOT_COUNTED
                : StopBasis.COUNTED;
    }

    /** Returns the row of an extent manager that caused the last evaluation's NO or NOT_KNOWN. */
    int objector(final int check) {
        int uncertain = RowTable.NONE;
        for (int em = 0; em < ems.highWater(); em++) {
            final StopBasis basis = bases[em];
            if (basis == StopBasis.COUNTED && harmed(em, check) > 0) {
                return em;
            } else if (basis == StopBasis.COUNTED
                    ? ems.answer(em, check, Answer.UNVERIFIED) > 0
                    : basis != null && basis != StopBasis.INFERRED) {
                uncertain = em;
            }
        }
        return uncertain;
    }

    /** Returns the last evaluation's evidence from an extent manager whose data may depend on the nodes. */
    StopBasis basis(final int em) {
        return Objects.requireNonNull(bases[em]);
    }

    /** Overrides the evidence from an extent manager's table if the disks may hold more, unless it already proves NO. */
    private @Nullable StopBasis withUnexplained(
            final @Nullable StopBasis ofTable, final int em, final int check, final long nowMs) {
        if (ofTable == StopBasis.COUNTED && harmed(em, check) > 0) {
            return ofTable;
        } else if (liveness.isListingDisks(em, nowMs)) {
            return StopBasis.LISTING_DISKS;
        } else if (unexplainedChunkId(em, check) != 0) {
            return StopBasis.UNEXPLAINED_SEGMENTS;
        }
        // A process on an empty table approves every stop, and can do so before its first report has exposed it.
        final boolean approves = ofTable == StopBasis.COUNTED || ofTable == StopBasis.INFERRED;
        return approves && unexplained.dependOnNextReport(em) ? StopBasis.AWAITED : ofTable;
    }

    private int unexplainedChunkId(final int em, final int check) {
        if (unexplained.isEmpty()) {
            return 0;
        }
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk) && sets.isIn(chunks.node(chunk), check) && unexplained.areOn(chunk, em)) {
                return chunks.id(chunk);
            }
        }
        return 0;
    }

    private @Nullable StopBasis basisOf(final int em, final int check, final long nowMs) {
        if ((ems.safety(em, Safety.ANSWERED_CHECKS) & (1L << check)) != 0
                && reports.isCurrentSince(em, checks.get(check, Field.VALID_FROM), nowMs)) {
            return StopBasis.COUNTED;
        } else if (ems.lacksSpaceReport(em)) {
            return StopBasis.NO_SPACE_REPORT;
        } else if (!inference.scan(em, check)) {
            return null;
        } else if (reports.isUnresponsive(em, nowMs)) {
            return StopBasis.UNRESPONSIVE;
        }
        return ems.is(em, Safety.REPORTS_SPREAD) ? StopBasis.AWAITED : inference.conclude(em);
    }

    /**
     * Appends to the reply each affected extent manager's evidence on whether the nodes can be stopped safely.
     * {@code check} must be the stop check that was evaluated last.
     */
    void encode(final CheckStopReplyEncoder reply, final int check) {
        final CheckStopReplyEncoder.EmsEncoder rows = reply.emsCount(affectedCount);
        for (int em = 0; em < ems.highWater(); em++) {
            final StopBasis basis = bases[em];
            if (basis != null) {
                final boolean isCounted = basis == StopBasis.COUNTED || basis == StopBasis.WRITES_NOT_COUNTED;
                final boolean hasWriteCount = isCounted && ems.unwritable(em, check) != ExtentManagerTable.NOT_COUNTED;
                rows.next()
                        .example(isCounted ? ems.answer(em, check, Answer.EXAMPLE) : 0)
                        .em(ems.id(em))
                        .unreadable(isCounted ? ems.answer(em, check, Answer.UNREADABLE) : 0)
                        .unverified(isCounted ? ems.answer(em, check, Answer.UNVERIFIED) : 0)
                        .lastCopy(isCounted ? ems.answer(em, check, Answer.LAST_COPY) : 0)
                        .unwritable(
                                hasWriteCount
                                        ? ems.unwritable(em, check)
                                        : CheckStopReplyEncoder.EmsEncoder.unwritableNullValue())
                        .basis(basis)
                        .unexplainedChunk(basis == StopBasis.UNEXPLAINED_SEGMENTS ? unexplainedChunkId(em, check) : 0);
            }
        }
    }
}
