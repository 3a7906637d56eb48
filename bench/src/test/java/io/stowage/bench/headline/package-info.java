/** Tests of the README's comparison table. */
@NullMarked
package io.stowage.bench.headline;

import org.jspecify.annotations.NullMarked;
