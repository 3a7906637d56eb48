/** A small HTTP server that only reads, and that no caller can hold shut. Begin with {@link io.stowage.server.http.HttpPort}. */
@NullMarked
package io.stowage.server.http;

import org.jspecify.annotations.NullMarked;
