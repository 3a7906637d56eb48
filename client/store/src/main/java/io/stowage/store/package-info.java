/** The segments of a storage daemon, in files: {@link io.stowage.store.FileStorage}. */
@NullMarked
package io.stowage.store;

import org.jspecify.annotations.NullMarked;
