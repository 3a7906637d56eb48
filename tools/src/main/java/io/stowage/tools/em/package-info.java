/** {@code stowage em}: lists and removes extent managers. */
@NullMarked
package io.stowage.tools.em;

import org.jspecify.annotations.NullMarked;
