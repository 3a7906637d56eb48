/** Parsing and formatting of sizes, durations, terminal text and JSON. */
@NullMarked
package io.stowage.common.text;

import org.jspecify.annotations.NullMarked;
