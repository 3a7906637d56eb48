/**
 * JSON over HTTPS at the TLS door: a request is a line of a scenario. It lives here because the server cannot use the scenarios' code.
 *
 * <p>On the door's thread, {@code HttpsConnection} reads a request, and {@code Credentials} and {@code Share} let it in. On a thread of its own,
 * {@code HttpsRequests} answers it: from {@code FirstAnswers} if it is a repeat, else through a {@code Conversation} in one of the {@code KeptSessions}.
 * {@link io.stowage.tools.door.HttpsDoor} is what a host is given.
 */
@NullMarked
package io.stowage.tools.door;

import org.jspecify.annotations.NullMarked;
