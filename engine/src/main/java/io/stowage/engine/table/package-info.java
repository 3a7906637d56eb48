/**
 * Building blocks for the off-heap tables: memory, fixed-length rows with a free list, and a hash index.
 *
 * <p>Only the engine uses this package.
 */
@NullMarked
package io.stowage.engine.table;

import org.jspecify.annotations.NullMarked;
