package io.stowage.server.journal;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of recovering a journal.
 *
 * @param position the position after the last valid entry, where the log continues.
 * @param nextCycle the sequence number of the next journal file.
 * @param cutBytes the number of bytes truncated, or 0 if the journal ended cleanly.
 * @param cutFiles the files in which the truncated bytes were saved.
 * @param message a log line about any truncation or possible loss, or null.
 */
public record RecoveryReport(
        long position,
        int nextCycle,
        long cutBytes,
        List<Path> cutFiles,
        @Nullable String message) {}
