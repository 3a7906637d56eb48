/** What the disks hold, as far as it differs from the table. It records, and decides nothing. */
@NullMarked
package io.stowage.client.keeper.internal.listing;

import org.jspecify.annotations.NullMarked;
