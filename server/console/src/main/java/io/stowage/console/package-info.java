/**
 * The web console, served by a server's admin listener. Start with {@link io.stowage.console.Console}. The browser code
 * is in this package's resources, starting with {@code main.js}.
 */
@NullMarked
package io.stowage.console;

import org.jspecify.annotations.NullMarked;
