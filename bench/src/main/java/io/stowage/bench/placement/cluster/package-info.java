/**
 * The generated clusters on which policies are compared, and their file formats for other programs: a tab-separated
 * table and a CRUSH map.
 */
@NullMarked
package io.stowage.bench.placement.cluster;

import org.jspecify.annotations.NullMarked;
