/** {@code stowage capability}: lists, holds and releases the capabilities of chunks and extent managers. */
@NullMarked
package io.stowage.tools.capability;

import org.jspecify.annotations.NullMarked;
