/** {@code stowage topology}. */
@NullMarked
package io.stowage.tools.topology;

import org.jspecify.annotations.NullMarked;
