/** Decides the entries of a table that is rebuilt from the disks. */
@NullMarked
package io.stowage.client.keeper.internal.rebuild;

import org.jspecify.annotations.NullMarked;
