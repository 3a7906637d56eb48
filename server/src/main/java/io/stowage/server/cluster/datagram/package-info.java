/** How chunks speak to a cluster in datagrams: the leader's door, and the way from there into the log and out of it. */
@NullMarked
package io.stowage.server.cluster.datagram;

import org.jspecify.annotations.NullMarked;
