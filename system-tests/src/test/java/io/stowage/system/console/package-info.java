/** Tests of the web console in a real browser. */
@NullMarked
package io.stowage.system.console;

import org.jspecify.annotations.NullMarked;
