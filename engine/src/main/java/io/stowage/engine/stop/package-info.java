/**
 * Whether a set of nodes may stop. {@code StopCommands} runs the checks and the cluster's one stop lock, {@code HeldMaintenance} keeps a held set in
 * maintenance, and {@code StopVerdict} combines the answers of the extent managers. For one that does not count its extents, {@code StopInference} concludes
 * what it can from sums.
 */
@NullMarked
package io.stowage.engine.stop;

import org.jspecify.annotations.NullMarked;
