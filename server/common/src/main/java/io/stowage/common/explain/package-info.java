/** Why a reservation got its chunks, or got none: the journal is applied again up to it, and alternatives are tried on a copy of that state. */
@NullMarked
package io.stowage.common.explain;

import org.jspecify.annotations.NullMarked;
