/** Compares each disk with the table, and acts on the differences. */
@NullMarked
package io.stowage.client.keeper.internal.reconcile;

import org.jspecify.annotations.NullMarked;
