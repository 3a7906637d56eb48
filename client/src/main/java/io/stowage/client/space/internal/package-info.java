/** The part of an extent manager's protocol that only the SDK's clients and the simulator use. */
@NullMarked
package io.stowage.client.space.internal;

import org.jspecify.annotations.NullMarked;
