/** Result records of the placement benchmark, shared by Stowage and the peers. */
@NullMarked
package io.stowage.bench.placement.figure;

import org.jspecify.annotations.NullMarked;
