/**
 * What is wrong with a cluster, whom it concerns, and what helps: the same for the admin port and for the command line. An
 * {@link io.stowage.server.health.Observation} reads the rows, and {@link io.stowage.server.health.Diagnosis} makes the findings of them.
 */
@NullMarked
package io.stowage.server.health;

import org.jspecify.annotations.NullMarked;
