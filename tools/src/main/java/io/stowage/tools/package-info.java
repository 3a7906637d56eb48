/**
 * The {@code stowage} command: its root, the list of commands, and how errors are printed.
 *
 * <p>Each package below is named after its command. {@code cli}, {@code settings} and {@code connect} hold what commands share. No other
 * module may use this one.
 */
@NullMarked
package io.stowage.tools;

import org.jspecify.annotations.NullMarked;
