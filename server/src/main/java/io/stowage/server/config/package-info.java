/**
 * The settings of one process. {@link io.stowage.server.config.Key} declares each of them once, and {@link io.stowage.server.config.HostConfig}
 * holds the values that a host runs with. Files, variables and options are read by the module {@code tools}. What a whole cluster must
 * agree on is not here, but in the log.
 */
@NullMarked
package io.stowage.server.config;

import org.jspecify.annotations.NullMarked;
