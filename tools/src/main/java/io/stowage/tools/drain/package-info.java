/** The {@code drain} subcommands of {@code chunk} and {@code node}, and the wait for a drain to end. */
@NullMarked
package io.stowage.tools.drain;

import org.jspecify.annotations.NullMarked;
