/** {@code stowage snapshot}. */
@NullMarked
package io.stowage.tools.snapshot;

import org.jspecify.annotations.NullMarked;
