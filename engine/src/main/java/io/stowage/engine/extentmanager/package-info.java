/**
 * Handlers for the lifecycle of extent managers: connection, heartbeats and removal. Their reservations and reports are
 * handled in {@code space}.
 */
@NullMarked
package io.stowage.engine.extentmanager;

import org.jspecify.annotations.NullMarked;
