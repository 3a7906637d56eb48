/**
 * Reports what happened in a journal. {@link io.stowage.common.timeline.Timeline} passes a replay to one class for each
 * subject, such as {@code ChunkEvents}. These add events to the {@code Summary}, which merges those of the same
 * {@code Topic} into one line.
 */
@NullMarked
package io.stowage.common.timeline;

import org.jspecify.annotations.NullMarked;
