/** What repairs and conversions share: their states, the choice of chunks, and the check of new segments. */
@NullMarked
package io.stowage.client.keeper.internal.copy;

import org.jspecify.annotations.NullMarked;
