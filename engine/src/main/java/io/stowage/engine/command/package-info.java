/**
 * Code common to all commands: frame validation, headers, sender checks and reply encoding.
 *
 * <p>All handlers use this package, and it depends on none of them.
 */
@NullMarked
package io.stowage.engine.command;

import org.jspecify.annotations.NullMarked;
