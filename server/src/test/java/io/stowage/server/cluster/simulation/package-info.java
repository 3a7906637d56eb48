/**
 * Runs the real deciding classes of three or five members in virtual time, against a model of Aeron Cluster. Start with
 * {@code MemberSimulation}.
 */
@NullMarked
package io.stowage.server.cluster.simulation;

import org.jspecify.annotations.NullMarked;
