/**
 * The types of the TLS listener that appear in released signatures, and therefore keep their names and this package.
 * The listener itself is in {@code io.stowage.server.tls}.
 */
@NullMarked
package io.stowage.server.door;

import org.jspecify.annotations.NullMarked;
