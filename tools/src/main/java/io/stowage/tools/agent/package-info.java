/** {@code stowage agent}: runs the node agent of {@code io.stowage.agent}. */
@NullMarked
package io.stowage.tools.agent;

import org.jspecify.annotations.NullMarked;
