/** {@code stowage chunk}. */
@NullMarked
package io.stowage.tools.chunk;

import org.jspecify.annotations.NullMarked;
