/** {@code stowage snapshot}: writes a snapshot into a data directory. */
@NullMarked
package io.stowage.tools.snapshot;

import org.jspecify.annotations.NullMarked;
