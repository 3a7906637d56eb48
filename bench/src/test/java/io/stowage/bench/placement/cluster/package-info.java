/** Tests of the generated clusters and their files. */
@NullMarked
package io.stowage.bench.placement.cluster;

import org.jspecify.annotations.NullMarked;
