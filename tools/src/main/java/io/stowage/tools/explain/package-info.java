/** {@code stowage explain}: prints the analysis of {@code io.stowage.common.explain}. */
@NullMarked
package io.stowage.tools.explain;

import org.jspecify.annotations.NullMarked;
