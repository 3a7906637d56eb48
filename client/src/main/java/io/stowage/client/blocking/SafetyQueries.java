package io.stowage.client.blocking;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CheckStopReplyDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.SpreadQueryEncoder;
import io.stowage.codecs.SpreadReplyDecoder;
import io.stowage.codecs.SpreadReportState;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopLockQueryEncoder;
import io.stowage.codecs.StopLockReplyDecoder;
import io.stowage.codecs.StopMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Queries about which failures the data survives and whether nodes may be stopped, obtained from
 * {@link BlockingQueries#safety}. All of them need feature level 4.
 */
public final class SafetyQueries {
    private final BlockingQueries queries;

    SafetyQueries(final BlockingQueries queries) {
        this.queries = queries;
    }

    /**
     * Returns how many chunk, node, brick, rack and zone failures the extents can survive.
     *
     * @return one row for each pool and tier that has capacity or data; empty below feature level 4.
     */
    public List<SpreadRow> spread() {
        return spread(SpreadRow::of);
    }

    /**
     * Returns each pool's survival rule, and how many extents do not meet it.
     *
     * @return one row for each row of {@link #spread()}.
     */
    public List<SurvivalRuleRow> survivalRules() {
        return spread(SurvivalRuleRow::of);
    }

    /**
     * Returns the rows of {@link #spread()} and {@link #survivalRules()} from one query, so that their counts agree.
     *
     * @param combiner makes one result of the two rows of a pool and tier.
     * @param <T> the type of the results.
     * @return one result for each pool and tier.
     */
    public <T> List<T> spreadWithRules(final BiFunction<SpreadRow, SurvivalRuleRow, T> combiner) {
        return spread(row -> combiner.apply(SpreadRow.of(row), SurvivalRuleRow.of(row)));
    }

    private <T> List<T> spread(final Function<SpreadReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return BlockingQueries.listing(reader, after -> {
            final DirectBuffer frame =
                    queries.send(queries.begin(new SpreadQueryEncoder()).after(after));
            if (isNotOffered(frame)) {
                return new BlockingQueries.Page<SpreadReplyDecoder.RowsDecoder>(0, List.of());
            }
            final SpreadReplyDecoder reply = BlockingQueries.decode(frame, new SpreadReplyDecoder());
            return new BlockingQueries.Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Returns whether each extent manager's spread report (its count of how many failures its extents survive) is
     * current.
     *
     * @return one row for each extent manager; empty from a server before version 0.4.
     */
    public List<SpreadReporterRow> reporters() {
        return queries.ems(row -> row.spreadReport() == SpreadReportState.NULL_VAL
                ? null
                : new SpreadReporterRow((int) row.em(), row.spreadReport(), row.spreadReportAgeMs()));
    }

    /**
     * Returns the holder of the stop lock, which lets only one operator at a time take nodes down.
     *
     * @return the lock; empty if it is free, or below feature level 4.
     */
    public Optional<StopLock> stopLock() {
        final DirectBuffer frame = queries.send(queries.begin(new StopLockQueryEncoder()));
        if (isNotOffered(frame)) {
            return Optional.empty();
        }
        final StopLockReplyDecoder reply = BlockingQueries.decode(frame, new StopLockReplyDecoder());
        return reply.owner() == 0
                ? Optional.empty()
                : Optional.of(new StopLock(reply.owner(), reply.holder(), reply.leftMs(), (int) reply.nodes()));
    }

    /**
     * Starts a check of whether all data stays readable if a set of nodes stops, or polls the result of that check.
     * This is a command, so it needs a {@link BlockingOperator}. It is idempotent: if the outcome is unknown, send it
     * again.
     *
     * @param request the nodes, the mode and the owner of the check.
     * @return the current answer, or the refusal.
     */
    public StopResult checkStop(final StopRequest request) {
        return checkStop(request, false);
    }

    /**
     * Like {@link #checkStop(StopRequest)}, but can disregard segments that no extent table accounts for.
     *
     * @param request the nodes, the mode and the owner of the check.
     * @param ignoreUnexplained whether to answer from the extent tables alone. Only operators may, and it is audited.
     * @return the current answer, or the refusal.
     */
    public StopResult checkStop(final StopRequest request, final boolean ignoreUnexplained) {
        final CheckStopEncoder command = queries.begin(new CheckStopEncoder())
                .owner(request.owner())
                .durationMs(request.durationMs())
                .domain(Integer.toUnsignedLong(request.domain()))
                .mode(request.mode())
                .ignoreUnexplained(ignoreUnexplained ? BooleanType.TRUE : BooleanType.FALSE)
                .holder(request.holder());
        final CheckStopEncoder.NodesEncoder set =
                command.nodesCount(request.nodes().size());
        request.nodes().forEach(node -> set.next().node(Integer.toUnsignedLong(node)));
        final DirectBuffer frame = queries.send(command);
        final Outcome outcome = BlockingQueries.outcome(frame);
        if (!outcome.isOk() || request.mode() == StopMode.RELEASE) {
            return new StopResult(outcome, StopAnswer.NOT_KNOWN, false, List.of());
        }
        final CheckStopReplyDecoder reply = BlockingQueries.decode(frame, new CheckStopReplyDecoder());
        final List<StopResult.Em> ems = new ArrayList<>();
        reply.ems()
                .forEach(em -> ems.add(new StopResult.Em(
                        (int) em.em(), em.basis(), em.unreadable(), em.example(), em.unverified(), em.lastCopy())));
        return new StopResult(outcome, reply.answer(), reply.held() == BooleanType.TRUE, List.copyOf(ems));
    }

    /**
     * Returns the recorded extent tables.
     *
     * @return one row for each extent manager; all zeros below feature level 6.
     */
    public List<ExtentTableRow> extentTables() {
        return queries.ems(row -> row.tableVersion() == EmsReplyDecoder.RowsDecoder.tableVersionNullValue()
                ? new ExtentTableRow((int) row.em(), 0, 0, 0, false)
                : new ExtentTableRow(
                        (int) row.em(),
                        row.tableId(),
                        row.tableVersion(),
                        row.acceptedTable(),
                        row.listingDisks() == BooleanType.TRUE));
    }

    /**
     * Returns the chunks that hold segments which their extent manager's table does not account for.
     *
     * @return the id of one such extent manager for each chunk id, in ascending order; empty below feature level 6.
     */
    public Map<Integer, Integer> unexplained() {
        final Map<Integer, Integer> emByChunk = new TreeMap<>();
        queries.<Map.Entry<Integer, Integer>>readChunks(
                        row -> isUnexplained(row) ? Map.entry((int) row.chunk(), (int) row.unexplainedEm()) : null)
                .forEach(mark -> emByChunk.put(mark.getKey(), mark.getValue()));
        return emByChunk;
    }

    static boolean isUnexplained(final ChunksReplyDecoder.RowsDecoder row) {
        return row.unexplainedEm() != 0
                && row.unexplainedEm() != ChunksReplyDecoder.RowsDecoder.unexplainedEmNullValue();
    }

    static boolean isNotOffered(final DirectBuffer frame) {
        final Reason reason = BlockingQueries.outcome(frame).reason();
        return reason == Reason.UNKNOWN_TEMPLATE || reason == Reason.NOT_AVAILABLE;
    }
}
