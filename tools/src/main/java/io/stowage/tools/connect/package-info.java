/** The options and base classes of commands that connect to a server. */
@NullMarked
package io.stowage.tools.connect;

import org.jspecify.annotations.NullMarked;
