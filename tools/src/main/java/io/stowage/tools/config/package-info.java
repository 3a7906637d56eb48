/** {@code stowage config}: show, describe and change settings. */
@NullMarked
package io.stowage.tools.config;

import org.jspecify.annotations.NullMarked;
