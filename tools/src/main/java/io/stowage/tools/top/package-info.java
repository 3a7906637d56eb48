/** {@code stowage top}. */
@NullMarked
package io.stowage.tools.top;

import org.jspecify.annotations.NullMarked;
