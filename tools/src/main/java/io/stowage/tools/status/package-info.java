/** {@code stowage status}. */
@NullMarked
package io.stowage.tools.status;

import org.jspecify.annotations.NullMarked;
