/**
 * The settings of one process. {@link io.stowage.server.config.Key} declares each of them once, and
 * {@link io.stowage.server.config.HostConfig} holds a host's values. Other modules parse files, environment variables
 * and options. Cluster-wide settings are not here, but in the log.
 */
@NullMarked
package io.stowage.server.config;

import org.jspecify.annotations.NullMarked;
