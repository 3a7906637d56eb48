/** Reads a data directory's journal for the commands that work without a server: its entries, and the state at a point. */
@NullMarked
package io.stowage.tools.journal.source;

import org.jspecify.annotations.NullMarked;
