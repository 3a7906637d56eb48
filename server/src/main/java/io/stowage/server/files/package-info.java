/** Owner-only permissions for the files of a data directory. */
@NullMarked
package io.stowage.server.files;

import org.jspecify.annotations.NullMarked;
