/**
 * Decides whether a set of nodes may stop. {@code StopCommands} runs the checks and the cluster-wide stop lock,
 * {@code HeldMaintenance} keeps held nodes in maintenance, {@code MaintenanceCheck} checks other maintenance, and
 * {@code StopVerdict} combines the extent managers' answers.
 * For one that sends no spread reports, {@code StopInference} infers what it can from space totals.
 */
@NullMarked
package io.stowage.engine.stop;

import org.jspecify.annotations.NullMarked;
