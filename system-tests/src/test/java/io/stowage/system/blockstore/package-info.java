/** Tests of the example block store on real servers and clusters. */
@NullMarked
package io.stowage.system.blockstore;

import org.jspecify.annotations.NullMarked;
