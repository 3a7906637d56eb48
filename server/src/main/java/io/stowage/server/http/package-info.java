/**
 * HTTP on Netty: the pipeline of both listeners ({@link io.stowage.server.http.HttpPipeline}), and the read-only server of the admin port,
 * which no client can block ({@link io.stowage.server.http.HttpPort}).
 */
@NullMarked
package io.stowage.server.http;

import org.jspecify.annotations.NullMarked;
