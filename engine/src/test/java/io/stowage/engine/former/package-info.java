/** Tests of the free-space calculations that older feature levels use. */
@NullMarked
package io.stowage.engine.former;

import org.jspecify.annotations.NullMarked;
