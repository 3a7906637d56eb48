/**
 * {@code stowage alloc} and {@code stowage free}: manually reserve and release space on behalf of an extent manager.
 */
@NullMarked
package io.stowage.tools.alloc;

import org.jspecify.annotations.NullMarked;
