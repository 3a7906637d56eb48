/** Finds leaks: measures what a process holds, and whether that grows steadily. */
@NullMarked
package io.stowage.system.growth;

import org.jspecify.annotations.NullMarked;
