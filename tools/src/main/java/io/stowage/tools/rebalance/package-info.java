/** {@code stowage rebalance}. */
@NullMarked
package io.stowage.tools.rebalance;

import org.jspecify.annotations.NullMarked;
