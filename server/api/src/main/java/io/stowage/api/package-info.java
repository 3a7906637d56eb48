/**
 * The JSON API on the TLS listener. A request has the form of a scenario line.
 *
 * <p>On the door's thread, {@code HttpsConnection} reads a request, and {@code Credentials} and {@code Share} let it in. On a thread of its own,
 * {@code HttpsRequests} answers it: from {@code FirstAnswers} if it is a repeat, else through a {@code Conversation} in one of the {@code KeptSessions}.
 * {@code EventFeed} answers long polls, and {@code OpenApi} describes it all. {@link io.stowage.api.HttpsDoor} is what a host is given.
 */
@NullMarked
package io.stowage.api;

import org.jspecify.annotations.NullMarked;
