/** {@code stowage node may-stop}, {@code roll} and {@code unlock}: stopping nodes without losing access to data. */
@NullMarked
package io.stowage.tools.node.stop;

import org.jspecify.annotations.NullMarked;
