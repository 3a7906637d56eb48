/** Tests of a member's launch settings. */
@NullMarked
package io.stowage.server.cluster.config;

import org.jspecify.annotations.NullMarked;
