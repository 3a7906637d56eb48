/** Loads settings: the configuration file, with the environment and the command line above it. */
@NullMarked
package io.stowage.common.config;

import org.jspecify.annotations.NullMarked;
