/**
 * Decides which data moves for balance and drains, and when. {@link io.stowage.engine.balance.BalanceTargets} computes
 * the target loads; the other classes schedule and track the moves.
 *
 * <pre>
 *  each period     PlanInputs                               reads the tables once
 *                  BalanceTargets, Imbalance, BalanceRules  compute targets, deviations, and whether balance runs
 *                  BalanceSearch, TargetCorrections         detect unreachable targets from refused moves
 *                  SpaceForDrains, DrainBounds              free space for a stuck drain; check its feasibility
 *                  BalancePlanner                           writes the results to the plan
 *  each heartbeat  MoveShares                               sends the extent manager its share of the moves
 *  each move       placement.MoveChoice, MoveAccounting     pick the destination; track the move until reported
 * </pre>
 */
@NullMarked
package io.stowage.engine.balance;

import org.jspecify.annotations.NullMarked;
