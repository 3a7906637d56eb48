/** {@code stowage up}: a server and an agent in one process. */
@NullMarked
package io.stowage.tools.up;

import org.jspecify.annotations.NullMarked;
