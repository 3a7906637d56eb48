/** {@code stowage rebalance}: shows, previews and controls balancing. */
@NullMarked
package io.stowage.tools.rebalance;

import org.jspecify.annotations.NullMarked;
