/**
 * {@code stowage journal diff}: compares the states at two points of one journal, or two journals that should be equal.
 * It is read-only and needs no server.
 */
@NullMarked
package io.stowage.tools.journal.diff;

import org.jspecify.annotations.NullMarked;
