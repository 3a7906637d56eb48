/**
 * An in-process Aeron Cluster for tests, whose service performs Stowage's handshake and replies to commands from a
 * script.
 */
@NullMarked
package io.stowage.client.clustered;

import org.jspecify.annotations.NullMarked;
