/** {@code stowage init}: prepares the data directories of a server or a cluster. */
@NullMarked
package io.stowage.tools.init;

import org.jspecify.annotations.NullMarked;
