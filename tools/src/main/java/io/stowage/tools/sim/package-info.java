/** {@code stowage sim}: the command line of the deterministic simulator. */
@NullMarked
package io.stowage.tools.sim;

import org.jspecify.annotations.NullMarked;
