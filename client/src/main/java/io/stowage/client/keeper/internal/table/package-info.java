/** Reads and writes the application's table, and keeps the ledger and the indexes consistent with it. */
@NullMarked
package io.stowage.client.keeper.internal.table;

import org.jspecify.annotations.NullMarked;
