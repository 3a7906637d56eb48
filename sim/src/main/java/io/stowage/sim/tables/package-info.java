/** Simulates operators' mistakes with extent tables and disks, against the real keeper and engine. */
@NullMarked
package io.stowage.sim.tables;

import org.jspecify.annotations.NullMarked;
