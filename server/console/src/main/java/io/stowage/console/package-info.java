/**
 * The web console: pages on a server's admin port. Begin with {@link io.stowage.console.Console}. The browser's part is in
 * the resources of this package; there begin with {@code main.js}.
 */
@NullMarked
package io.stowage.console;

import org.jspecify.annotations.NullMarked;
