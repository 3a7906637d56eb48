/** Infrastructure shared by all commands: the terminal, output options, tables, prompts, exit codes and logging. */
@NullMarked
package io.stowage.tools.cli;

import org.jspecify.annotations.NullMarked;
