/** Orders the application's writes and the steps of running copies. */
@NullMarked
package io.stowage.client.keeper.internal.writes;

import org.jspecify.annotations.NullMarked;
