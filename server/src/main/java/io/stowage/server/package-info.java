/**
 * The server: {@code standalone} is a single server, {@code cluster} a member, and {@code host} what both share. The
 * architecture page lists all subpackages in dependency order.
 */
@NullMarked
package io.stowage.server;

import org.jspecify.annotations.NullMarked;
