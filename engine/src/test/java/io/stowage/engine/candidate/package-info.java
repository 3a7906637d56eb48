/** Tests that compare the data structures of the candidate index with plain arrays. */
@NullMarked
package io.stowage.engine.candidate;

import org.jspecify.annotations.NullMarked;
