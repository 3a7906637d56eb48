/**
 * Measures the decision time and fill evenness of other systems' placement policies, on a cluster supplied by the
 * placement benchmark.
 *
 * <p>{@link io.stowage.bench.peers.PeerMain} runs as a child process, so that Stowage does not depend on Hadoop. Each
 * policy implements {@link io.stowage.bench.peers.Peer}.
 */
@NullMarked
package io.stowage.bench.peers;

import org.jspecify.annotations.NullMarked;
