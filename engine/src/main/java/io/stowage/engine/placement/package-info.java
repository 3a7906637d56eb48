/**
 * Chooses the chunks for new and moved segments, and determines the reason when there is none.
 *
 * <p>The result depends only on the tables and the request. The handlers in {@code space} call this package.
 */
@NullMarked
package io.stowage.engine.placement;

import org.jspecify.annotations.NullMarked;
