/** Test doubles for the server: a scripted server, an encoder for its frames, and a recorder for client frames. */
@NullMarked
package io.stowage.client.scripted;

import org.jspecify.annotations.NullMarked;
