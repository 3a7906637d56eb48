/** {@code stowage health}. */
@NullMarked
package io.stowage.tools.health;

import org.jspecify.annotations.NullMarked;
