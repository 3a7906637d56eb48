/** {@code stowage recover}. */
@NullMarked
package io.stowage.tools.recover;

import org.jspecify.annotations.NullMarked;
