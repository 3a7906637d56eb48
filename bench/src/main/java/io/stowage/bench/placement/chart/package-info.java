/** Draws benchmark results as SVG charts on a white background. */
@NullMarked
package io.stowage.bench.placement.chart;

import org.jspecify.annotations.NullMarked;
