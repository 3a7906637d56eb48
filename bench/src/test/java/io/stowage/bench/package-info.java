/** Tests of the benchmark commands. */
@NullMarked
package io.stowage.bench;

import org.jspecify.annotations.NullMarked;
