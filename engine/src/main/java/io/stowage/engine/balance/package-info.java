/**
 * What is moved, and when. {@link io.stowage.engine.balance.BalanceTargets} is the planner; the rest runs it and keeps its books.
 *
 * <pre>
 *  each period       PlanInputs                                reads the tables once
 *                    BalanceTargets, Imbalance, BalanceRules   what should each chunk hold, how far off is it, does balance run
 *                    BalanceSearch, TargetCorrections          learn from refusals which targets cannot be reached
 *                    SpaceForDrains, DrainBounds               make room for a drain that is stuck; say whether it ends
 *                    BalancePlanner                            writes that into the plan
 *  each heartbeat    MoveShares                                tells the extent manager its share of what should leave
 *  each move         placement.MoveChoice, MoveAccounting      picks the destination; counts what leaves until a report confirms it
 * </pre>
 */
@NullMarked
package io.stowage.engine.balance;

import org.jspecify.annotations.NullMarked;
