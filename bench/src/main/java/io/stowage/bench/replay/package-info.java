/** Compares journal replay with only reading the journal, which shows the engine's share of the time. */
@NullMarked
package io.stowage.bench.replay;

import org.jspecify.annotations.NullMarked;
