/** Schedules the deletion of segments that the table no longer refers to. */
@NullMarked
package io.stowage.client.keeper.internal.cleanup;

import org.jspecify.annotations.NullMarked;
