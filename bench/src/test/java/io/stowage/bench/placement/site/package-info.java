/** Tests of the comparison on unequal nodes. */
@NullMarked
package io.stowage.bench.placement.site;

import org.jspecify.annotations.NullMarked;
