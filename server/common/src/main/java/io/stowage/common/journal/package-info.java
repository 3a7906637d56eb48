/** Finds a data directory's journal, and decodes its entries. */
@NullMarked
package io.stowage.common.journal;

import org.jspecify.annotations.NullMarked;
