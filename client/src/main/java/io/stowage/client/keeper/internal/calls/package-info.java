/** Runs the calls to the application's code, and tracks those that fail or hang. */
@NullMarked
package io.stowage.client.keeper.internal.calls;

import org.jspecify.annotations.NullMarked;
