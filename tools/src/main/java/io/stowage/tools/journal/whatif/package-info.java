/**
 * The same history under another configuration: two engines side by side, the second with some settings or limits changed, and
 * what came of it. Needs no server, only reads. Decision 0008 has the reasons.
 *
 * <h2>How two histories are compared</h2>
 *
 * <p>{@code TwoHistories} applies each entry of the journal to both engines. A request for space means the same in both. But a later
 * report, delta or give-back names the chunks that the <i>first</i> engine granted, and the second may have granted others. So each
 * segment of the first history gets a partner in the second, and {@code Translator} rewrites such commands to speak of the partners.
 * Until the engines first answer differently, every entry goes to the second one unchanged.
 *
 * <p>The partners of an extent manager's segments are its {@code Holdings}: for each chunk and space class of the first history, a
 * {@code Bag} that counts where the second one has them. An example, with segments of one class and size:
 *
 * <pre>
 *    the journal says            first engine   second engine           the bags afterwards
 *
 *  1 reserve two replicas        grants A, B    grants A, C             A: {A}     B: {C}
 *  2 reserve two replicas        grants B, D    refuses                 A: {A}     B: {C, nowhere}  D: {nowhere}
 *  3 report A 1, B 2, D 1        takes it       is told: A 1, C 1       the same
 *  4 delta: D has one less       takes it       loses nothing           A: {A}     B: {C, nowhere}
 *  5 delta: A has one less       takes it       is told: A one less                B: {C, nowhere}
 * </pre>
 *
 * <ul>
 *   <li>1, 2: {@code Translator.couple} pairs the two grants in their order. What one engine refused has its partner {@code NOWHERE}.
 *   <li>3: {@code Ledger.report} makes the holdings agree with the report, then adds up the bags by the chunks of the second history.
 *   <li>4, 5: {@code Ledger.change} takes segments out of their bags, and tells the second engine of the partners.
 * </ul>
 *
 * <p>Stowage knows counts and no extents, so a delta "B has one less" would not say which of B's two is meant. {@code Bag.fullest} takes
 * it from the place that has the most. Thin bytes that a chunk measured follow the partners in proportion ({@code ThinShares}).
 *
 * <p>What is compared in the end: the first entry that was answered differently, a {@code Tally} of grants and refusals for each
 * history, and how full each was over time ({@code Fill}).
 */
@NullMarked
package io.stowage.tools.journal.whatif;

import org.jspecify.annotations.NullMarked;
