/**
 * The admin HTTP listener, which serves metrics, health, readiness and the version outside the engine thread. Start
 * with {@link io.stowage.server.admin.AdminServer}.
 */
@NullMarked
package io.stowage.server.admin;

import org.jspecify.annotations.NullMarked;
