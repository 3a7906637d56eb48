/** Frames, independent of their transport. The protocols and the transports share these types. */
@NullMarked
package io.stowage.client.internal.frame;

import org.jspecify.annotations.NullMarked;
