/** Launches, tunes and monitors the Aeron media driver. Start with {@code EmbeddedDriver}. */
@NullMarked
package io.stowage.server.driver;

import org.jspecify.annotations.NullMarked;
