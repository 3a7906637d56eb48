/**
 * The high-level API for extent managers: {@link io.stowage.client.keeper.ExtentKeeper} allocates, reports, repairs and
 * cleans up extents.
 *
 * <p>The application implements {@link io.stowage.client.keeper.ExtentTable} for the metadata and
 * {@link io.stowage.client.keeper.Disks} for the data path. Unlike the lower-level clients, this package allocates
 * objects.
 *
 * <p>The packages below {@code internal} are not API, although their classes are public. Any release may change them.
 */
@NullMarked
package io.stowage.client.keeper;

import org.jspecify.annotations.NullMarked;
