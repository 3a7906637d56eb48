/**
 * An extent manager but for its table and its bytes: {@link io.stowage.client.keeper.ExtentKeeper} allocates, counts, repairs and cleans up.
 *
 * <p>The application brings an {@link io.stowage.client.keeper.ExtentTable} and {@link io.stowage.client.keeper.Disks}. Unlike the classes below it, this package
 * allocates objects.
 */
@NullMarked
package io.stowage.client.keeper;

import org.jspecify.annotations.NullMarked;
