/** Tests of a process's settings. */
@NullMarked
package io.stowage.server.config;

import org.jspecify.annotations.NullMarked;
