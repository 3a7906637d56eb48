/** {@code stowage chunk}: lists, registers, drains and removes chunks. */
@NullMarked
package io.stowage.tools.chunk;

import org.jspecify.annotations.NullMarked;
