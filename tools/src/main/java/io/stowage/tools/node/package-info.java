/** {@code stowage node}. */
@NullMarked
package io.stowage.tools.node;

import org.jspecify.annotations.NullMarked;
