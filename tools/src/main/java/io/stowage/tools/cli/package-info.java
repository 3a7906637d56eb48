/** What all commands share: the terminal, output options, tables, prompts, exit statuses and logging. */
@NullMarked
package io.stowage.tools.cli;

import org.jspecify.annotations.NullMarked;
