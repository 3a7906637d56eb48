/** Parses channels, and resolves their host names without blocking. */
@NullMarked
package io.stowage.client.internal.address;

import org.jspecify.annotations.NullMarked;
