/** Fault injection, and the seeded schedule of faults. */
@NullMarked
package io.stowage.system.fault;

import org.jspecify.annotations.NullMarked;
