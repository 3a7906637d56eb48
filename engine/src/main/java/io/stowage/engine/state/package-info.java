/**
 * The state: a table for each kind of thing that a snapshot holds, all of them in {@code Tables}, and the units in which they count. Tables know nothing of commands. Who
 * may change which of them is a rule of the build.
 */
@NullMarked
package io.stowage.engine.state;

import org.jspecify.annotations.NullMarked;
