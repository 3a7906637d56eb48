/**
 * Space accounting: each chunk's space counters, and the reports and open reservations of extent managers.
 *
 * <p>Only this package changes the accounting. The dispatcher calls it, and placement reads its tables.
 */
@NullMarked
package io.stowage.engine.space;

import org.jspecify.annotations.NullMarked;
