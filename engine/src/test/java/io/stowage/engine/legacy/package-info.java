/** Tests of the free-space calculations that older feature levels use. */
@NullMarked
package io.stowage.engine.legacy;

import org.jspecify.annotations.NullMarked;
