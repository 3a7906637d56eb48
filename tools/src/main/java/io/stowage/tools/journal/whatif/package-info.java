/**
 * {@code stowage journal what-if}: replays a journal into two engines, one as recorded and one with some settings or
 * limits changed, and compares them. It is read-only and needs no server. docs/internals/journal.md gives the reasons for the
 * design.
 *
 * <h2>How the two runs are compared</h2>
 *
 * <p>{@code TwoHistories} applies each journal entry to both engines. A request for space means the same in both. But a
 * later space report, delta (a correction to a report) or release names the chunks that the <i>recorded</i> run
 * granted, and the what-if run may have granted others. Each recorded segment is therefore paired with a counterpart in
 * the what-if run, and {@code Translator} rewrites such commands to refer to the counterparts. Until the engines first
 * reply differently, entries pass unchanged.
 *
 * <p>{@code SegmentPairs} stores one extent manager's pairs: for each recorded chunk and space class,
 * {@code Counterparts} counts where the what-if run has these segments. In this example, A to D are chunks, and "B 2"
 * means two segments on B. The last column lists the what-if locations of each recorded chunk's segments:
 *
 * <pre>
 *    journal entry            recorded run   what-if run         counterparts afterwards
 *
 *  1 reserve two replicas     grants A, B    grants A, C         A: {A}  B: {C}
 *  2 reserve two replicas     grants B, D    refuses             A: {A}  B: {C, nowhere}  D: {nowhere}
 *  3 report A 1, B 2, D 1     accepts        receives A 1, C 1   unchanged
 *  4 delta D -1               accepts        receives nothing    A: {A}  B: {C, nowhere}
 *  5 delta A -1               accepts        receives A -1               B: {C, nowhere}
 * </pre>
 *
 * <ul>
 *   <li>1, 2: {@code Translator.pair} pairs the granted segments in order. If one run refused a segment, its location
 *       there is {@code NOWHERE}.
 *   <li>3: {@code ReportMapper.report} reconciles the pairs with the report, then sums the counterparts by what-if
 *       chunk.
 *   <li>4, 5: {@code ReportMapper.change} removes the pairs, and returns a delta for their counterparts.
 * </ul>
 *
 * <p>Stowage tracks counts and not extents, so a delta "B -1" would not identify which of B's two segments is meant.
 * {@code Counterparts.fullest} chooses the location with the most segments. Measured thin bytes are distributed over
 * the counterparts proportionally ({@code ThinShares}).
 *
 * <p>The output shows the first entry with different replies, a {@code Tally} of each run's grants and refusals, and
 * each run's {@code Fill} over time.
 */
@NullMarked
package io.stowage.tools.journal.whatif;

import org.jspecify.annotations.NullMarked;
