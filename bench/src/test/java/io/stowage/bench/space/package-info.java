/** Tests of the space benchmark's fixture. */
@NullMarked
package io.stowage.bench.space;

import org.jspecify.annotations.NullMarked;
