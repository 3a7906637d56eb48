/**
 * Replays a journal into an engine, for server startup and the journal tools. It reads no clock and sends no replies.
 */
@NullMarked
package io.stowage.server.replay;

import org.jspecify.annotations.NullMarked;
