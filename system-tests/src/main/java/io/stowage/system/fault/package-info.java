/** The faults, and the schedule that a seed gives. */
@NullMarked
package io.stowage.system.fault;

import org.jspecify.annotations.NullMarked;
