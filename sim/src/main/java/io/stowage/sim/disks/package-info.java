/** Simulates disks that are moved, replaced and restored, and checks that each keeps its chunk ID. */
@NullMarked
package io.stowage.sim.disks;

import org.jspecify.annotations.NullMarked;
