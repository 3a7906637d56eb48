/** TLS connections, each of which carries the streams of one or more sessions. */
@NullMarked
package io.stowage.client.internal.connection;

import org.jspecify.annotations.NullMarked;
