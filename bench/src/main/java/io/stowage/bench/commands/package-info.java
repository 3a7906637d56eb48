/** Measures CLI commands from process start to exit. */
@NullMarked
package io.stowage.bench.commands;

import org.jspecify.annotations.NullMarked;
