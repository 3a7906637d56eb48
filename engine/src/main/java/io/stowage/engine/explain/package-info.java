/**
 * Explains a reservation by replaying its log entry on the preceding state: the request, the chunks left by each
 * filter, and the reason for each choice. Only replaying engines do this, so it costs a serving engine nothing.
 *
 * <p>The engine calls this package, which traces {@code placement}. The command line prints the result.
 */
@NullMarked
package io.stowage.engine.explain;

import org.jspecify.annotations.NullMarked;
