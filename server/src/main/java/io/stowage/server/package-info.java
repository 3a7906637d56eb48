/**
 * The released types with which a program embeds a server. Start with {@link io.stowage.server.StandaloneServer}.
 *
 * <p>The implementation is in the subpackages: {@code standalone} for a single server, {@code cluster} for a member,
 * and {@code host} for what both share. The architecture page lists them in dependency order.
 */
@NullMarked
package io.stowage.server;

import org.jspecify.annotations.NullMarked;
