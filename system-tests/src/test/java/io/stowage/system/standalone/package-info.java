/** Fault tests of a standalone server: kills, pauses, power loss, clock steps, and full or slow disks. */
@NullMarked
package io.stowage.system.standalone;

import org.jspecify.annotations.NullMarked;
