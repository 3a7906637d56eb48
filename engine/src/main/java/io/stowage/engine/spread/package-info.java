/**
 * What the data survives, as extent managers count and report it: {@code SpreadCommands} stores their reports, {@code SpreadReports} decides which are current,
 * and {@code SpreadSums} adds these up. The engine knows no extents, so it claims nothing without a current report.
 */
@NullMarked
package io.stowage.engine.spread;

import org.jspecify.annotations.NullMarked;
