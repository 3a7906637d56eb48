/** Handlers for queries, which only read the state and are never logged. */
@NullMarked
package io.stowage.engine.query;

import org.jspecify.annotations.NullMarked;
