/**
 * The datagram listener for storage daemons. Chunks send plain UDP datagrams, each authenticated with a session key, so
 * a session needs only a table entry and no Aeron stream. A dedicated thread owns the socket, and exchanges requests
 * and replies with the main loop through two ring buffers.
 */
@NullMarked
package io.stowage.server.datagram;

import org.jspecify.annotations.NullMarked;
