/**
 * Runs other systems' placement code in child processes, and parses their results. Unavailable systems are skipped with
 * a note.
 */
@NullMarked
package io.stowage.bench.placement.peer;

import org.jspecify.annotations.NullMarked;
