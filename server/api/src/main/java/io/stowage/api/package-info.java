/**
 * The JSON API on the TLS listener. A request is one JSON object, in the same format as a line of a scenario file.
 *
 * <p>On the listener's thread, {@code HttpsConnection} reads a request, and {@code Credentials} and
 * {@code RequestQuota} admit it. On a worker thread, {@code HttpsRequests} answers it: from the
 * {@code IdempotencyCache} if it is a retry, and otherwise through a {@code SessionExchange} on a session from the
 * {@code SessionPool}. {@code EventFeed} serves long polls, and {@code OpenApi} describes the API.
 * {@link io.stowage.api.HttpsListener} is the entry point for the server.
 */
@NullMarked
package io.stowage.api;

import org.jspecify.annotations.NullMarked;
