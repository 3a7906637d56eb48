/**
 * The extent manager's side of space accounting: the versioned ledger, requests in flight, and space reports.
 *
 * <p>These classes are pure state machines: time is a parameter and frames are sent through a {@code FrameSink}, so the
 * SDK and the simulator run the same code. Not thread-safe.
 */
@NullMarked
package io.stowage.client.space;

import org.jspecify.annotations.NullMarked;
