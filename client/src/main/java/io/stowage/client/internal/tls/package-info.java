/** The transport over TLS, and its standby connections. */
@NullMarked
package io.stowage.client.internal.tls;

import org.jspecify.annotations.NullMarked;
