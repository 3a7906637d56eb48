/** Opens a session over the transport that its channel selects, keeps it alive, and reconnects. */
@NullMarked
package io.stowage.client.internal.session;

import org.jspecify.annotations.NullMarked;
