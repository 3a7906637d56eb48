/**
 * Datagram sessions of chunks in a cluster: the member's listener, and the packing and unpacking of chunk frames in the
 * replicated log.
 */
@NullMarked
package io.stowage.server.cluster.datagram;

import org.jspecify.annotations.NullMarked;
