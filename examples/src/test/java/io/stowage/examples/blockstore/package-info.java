@NullMarked
package io.stowage.examples.blockstore;

import org.jspecify.annotations.NullMarked;
