/**
 * The journal, a write-ahead log of opaque commands. Each batch is one Chronicle Queue excerpt with a byte position and
 * a checksum, so that recovery truncates a torn tail, refuses other damage, and never skips an entry.
 *
 * <p>Chronicle Queue creates, starts and ends each file, and never opens those of an earlier run. Appending, reading
 * and recovery access the files directly, so that locks, indexes or end markers left by a dead process cannot block or
 * mislead a start. The package does not interpret commands. Servers, members and the journal tools use it.
 */
@NullMarked
package io.stowage.server.journal;

import org.jspecify.annotations.NullMarked;
