/**
 * Explains why a reservation got its chunks or was refused, by replaying the journal up to it and trying alternatives
 * on a copy of that state.
 */
@NullMarked
package io.stowage.common.explain;

import org.jspecify.annotations.NullMarked;
