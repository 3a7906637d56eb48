/**
 * Checks that all members have the same state, and determines the feature level that they all accept.
 *
 * <p>Each member publishes its state hash through the log ({@code StateHashPublisher}), and stops if the majority has a
 * different one ({@code StateHashes}).
 */
@NullMarked
package io.stowage.server.cluster.agreement;

import org.jspecify.annotations.NullMarked;
