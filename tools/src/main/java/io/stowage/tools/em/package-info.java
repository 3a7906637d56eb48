/** {@code stowage em}: extent managers. */
@NullMarked
package io.stowage.tools.em;

import org.jspecify.annotations.NullMarked;
