/** Creates and replaces the Aeron client of a session. */
@NullMarked
package io.stowage.client.internal.aeron;

import org.jspecify.annotations.NullMarked;
