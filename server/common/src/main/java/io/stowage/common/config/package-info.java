/** Loads settings from the configuration file, with overrides from the environment and the command line. */
@NullMarked
package io.stowage.common.config;

import org.jspecify.annotations.NullMarked;
