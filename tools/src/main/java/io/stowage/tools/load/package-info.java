/** {@code stowage load}: IOPS and bandwidth. */
@NullMarked
package io.stowage.tools.load;

import org.jspecify.annotations.NullMarked;
