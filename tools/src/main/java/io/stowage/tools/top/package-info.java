/** {@code stowage top}: a live view of the cluster. */
@NullMarked
package io.stowage.tools.top;

import org.jspecify.annotations.NullMarked;
