/** The queries that only Stowage's own programs use, and the code that all queries share. */
@NullMarked
package io.stowage.client.blocking.internal;

import org.jspecify.annotations.NullMarked;
