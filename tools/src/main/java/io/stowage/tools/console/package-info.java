/**
 * The web console: pages that {@code tools} hands to a host's admin port. Begin with {@link io.stowage.tools.console.Console}. The browser's part is in
 * the resources of this package; there begin with {@code main.js}.
 */
@NullMarked
package io.stowage.tools.console;

import org.jspecify.annotations.NullMarked;
