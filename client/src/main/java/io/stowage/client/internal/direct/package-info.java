/** The transport over Aeron to a standalone server. */
@NullMarked
package io.stowage.client.internal.direct;

import org.jspecify.annotations.NullMarked;
