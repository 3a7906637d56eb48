/** {@code stowage pool}: lists, creates and removes storage pools. */
@NullMarked
package io.stowage.tools.pool;

import org.jspecify.annotations.NullMarked;
