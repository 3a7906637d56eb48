/** Reads and writes replicated extents, and provides the keeper's disks from the same requests. */
@NullMarked
package io.stowage.client.keeper.internal.replicas;

import org.jspecify.annotations.NullMarked;
