/** {@code stowage capability}. */
@NullMarked
package io.stowage.tools.capability;

import org.jspecify.annotations.NullMarked;
