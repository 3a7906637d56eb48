/**
 * Handlers for cluster-wide state: identity, random seed, feature level, settings, licence, capabilities and the member
 * list.
 */
@NullMarked
package io.stowage.engine.cluster;

import org.jspecify.annotations.NullMarked;
