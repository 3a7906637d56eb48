/** What all transports share: their interfaces, the handshake and the detection of a replaced server. */
@NullMarked
package io.stowage.client.internal.transport;

import org.jspecify.annotations.NullMarked;
