/**
 * Measures how much data fits on small sites of unequal nodes, and how much of a lost node can be rebuilt, with Stowage
 * and with models of other systems.
 */
@NullMarked
package io.stowage.bench.placement.site;

import org.jspecify.annotations.NullMarked;
