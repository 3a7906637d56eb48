/** The fault suite. Start with {@link io.stowage.system.FaultSuite}. */
@NullMarked
package io.stowage.system;

import org.jspecify.annotations.NullMarked;
