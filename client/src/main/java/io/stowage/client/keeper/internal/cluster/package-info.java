/** What the server says: the chunks, this keeper's lease, and which chunks should serve an extent. */
@NullMarked
package io.stowage.client.keeper.internal.cluster;

import org.jspecify.annotations.NullMarked;
