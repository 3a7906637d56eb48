/** {@code stowage node}: lists, registers, drains and removes storage nodes. */
@NullMarked
package io.stowage.tools.node;

import org.jspecify.annotations.NullMarked;
