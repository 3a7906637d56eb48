/** {@code stowage pool}. */
@NullMarked
package io.stowage.tools.pool;

import org.jspecify.annotations.NullMarked;
