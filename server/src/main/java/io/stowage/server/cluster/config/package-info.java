/** A member's launch settings, which all other packages of the member read. */
@NullMarked
package io.stowage.server.cluster.config;

import org.jspecify.annotations.NullMarked;
