/**
 * Synchronous calls for scripts, tools and tests, with plain records as arguments and results. Start with
 * {@link io.stowage.client.blocking.BlockingOperator}.
 *
 * <p>These classes poll the non-blocking clients of {@code io.stowage.client}, which services should use directly. Use
 * each instance from one thread at a time.
 */
@NullMarked
package io.stowage.client.blocking;

import org.jspecify.annotations.NullMarked;
