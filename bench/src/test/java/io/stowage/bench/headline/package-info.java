/** Tests. */
@NullMarked
package io.stowage.bench.headline;

import org.jspecify.annotations.NullMarked;
