/** Creates the command handlers, and routes each log entry to its handler. */
@NullMarked
package io.stowage.engine.dispatch;

import org.jspecify.annotations.NullMarked;
