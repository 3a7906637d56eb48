/**
 * Durable writes and owner-only permissions for the small files of a data directory.
 */
@NullMarked
package io.stowage.server.files;

import org.jspecify.annotations.NullMarked;
