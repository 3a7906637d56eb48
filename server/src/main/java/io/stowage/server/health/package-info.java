/**
 * Health findings: what is wrong with a cluster, what it affects, and what to do. The admin listener and the command
 * line share this code. An {@link io.stowage.server.health.Observation} queries the state, and
 * {@link io.stowage.server.health.Diagnosis} derives the findings from it.
 */
@NullMarked
package io.stowage.server.health;

import org.jspecify.annotations.NullMarked;
