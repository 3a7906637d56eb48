/** The checks of generations in a storage daemon. */
@NullMarked
package io.stowage.client.keeper.internal.daemon;

import org.jspecify.annotations.NullMarked;
