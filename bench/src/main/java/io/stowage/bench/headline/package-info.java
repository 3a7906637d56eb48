/** Produces the README's comparison of Stowage with other systems. */
@NullMarked
package io.stowage.bench.headline;

import org.jspecify.annotations.NullMarked;
