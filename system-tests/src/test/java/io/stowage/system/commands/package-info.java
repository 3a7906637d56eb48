/** Tests of the launcher, and of commands that need a process of their own. */
@NullMarked
package io.stowage.system.commands;

import org.jspecify.annotations.NullMarked;
