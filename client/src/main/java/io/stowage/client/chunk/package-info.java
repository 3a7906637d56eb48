/**
 * What a storage daemon gives to {@link io.stowage.client.ChunkClient} and gets from it: its registration, its
 * measurements and the server's replies.
 */
@NullMarked
package io.stowage.client.chunk;

import org.jspecify.annotations.NullMarked;
