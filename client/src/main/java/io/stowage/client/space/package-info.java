/**
 * The extent manager's side of space accounting: the versioned ledger, requests in flight, and space reports.
 *
 * <p>Not thread-safe.
 */
@NullMarked
package io.stowage.client.space;

import org.jspecify.annotations.NullMarked;
