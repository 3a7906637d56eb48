/** Tests of the placement targets and report. */
@NullMarked
package io.stowage.bench.placement;

import org.jspecify.annotations.NullMarked;
