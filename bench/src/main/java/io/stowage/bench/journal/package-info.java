/**
 * Compares journal appends with a memory-mapped copy and plain Chronicle Queue, and group commit with fdatasync. The
 * implementations alternate, so that noise affects them equally.
 */
@NullMarked
package io.stowage.bench.journal;

import org.jspecify.annotations.NullMarked;
