/**
 * Tracks which failures the data survives, as reported by extent managers. {@code SpreadCommands} stores their reports,
 * {@code SpreadReports} decides which are current, and {@code SpreadSums} adds those up. The engine does not know
 * individual extents, so it claims nothing without a current report.
 */
@NullMarked
package io.stowage.engine.spread;

import org.jspecify.annotations.NullMarked;
