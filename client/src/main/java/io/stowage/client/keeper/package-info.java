/**
 * The high-level API for extent managers: {@link io.stowage.client.keeper.ExtentKeeper} allocates, reports, repairs and
 * cleans up extents.
 *
 * <p>The application supplies an {@link io.stowage.client.keeper.ExtentTable} for the metadata. It reads and writes with
 * {@link io.stowage.client.keeper.Replicas}, whose daemons use a {@link io.stowage.client.keeper.SegmentServer}. One with
 * a data path of its own implements {@link io.stowage.client.keeper.Disks}. Unlike the lower-level clients, this package allocates
 * objects.
 *
 * <p>The packages below {@code internal} are not API, although their classes are public. Any release may change them.
 */
@NullMarked
package io.stowage.client.keeper;

import org.jspecify.annotations.NullMarked;
