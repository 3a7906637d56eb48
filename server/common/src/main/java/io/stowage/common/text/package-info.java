/** Sizes, times and JSON as people and programs read and type them. */
@NullMarked
package io.stowage.common.text;

import org.jspecify.annotations.NullMarked;
