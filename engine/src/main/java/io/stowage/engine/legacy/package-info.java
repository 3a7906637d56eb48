/**
 * The rebuild headroom rules of feature levels 1 and 2, kept so that logs at those levels replay identically. Placement
 * at later levels does not use them. They are called through {@code candidate.LegacyLimit}.
 */
@NullMarked
package io.stowage.engine.legacy;

import org.jspecify.annotations.NullMarked;
