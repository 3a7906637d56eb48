/** A fake of the {@code bench/peers} program for tests. */
@NullMarked
package io.stowage.bench.peers;

import org.jspecify.annotations.NullMarked;
