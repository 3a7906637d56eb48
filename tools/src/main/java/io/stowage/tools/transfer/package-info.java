/** {@code stowage export} and {@code stowage import}: convert between a data directory and JSON lines. */
@NullMarked
package io.stowage.tools.transfer;

import org.jspecify.annotations.NullMarked;
