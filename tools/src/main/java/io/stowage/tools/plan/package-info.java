/** {@code stowage plan}: the options of the planner in {@code io.stowage.planner}. */
@NullMarked
package io.stowage.tools.plan;

import org.jspecify.annotations.NullMarked;
