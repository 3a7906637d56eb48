package io.stowage.tools.journal;

import io.stowage.common.journal.CommandSchema;
import io.stowage.common.text.Text;
import io.stowage.server.journal.JournalDamagedException;
import io.stowage.server.journal.JournalEntryHandler;
import io.stowage.server.journal.JournalLayout;
import io.stowage.server.journal.JournalReader;
import io.stowage.tools.cli.Progress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Counts a journal's commands by type and its batches by size. It reads every entry and verifies the checksums. */
final class CommandMix implements JournalEntryHandler {
    private static final int SIZES = Integer.SIZE;

    private final CommandSchema schema = new CommandSchema();
    private final Map<String, Count> counts = new HashMap<>();
    private final long[] batchesBySize = new long[SIZES];
    private final Progress progress;
    private int largestBatch;
    private @Nullable String damage;

    private CommandMix(final Progress progress) {
        this.progress = progress;
    }

    /** The number and total size of the entries of one command type. */
    static final class Count {
        private final String name;
        private long entries;
        private long bytes;

        private Count(final String name) {
            this.name = name;
        }

        String name() {
            return name;
        }

        long entries() {
            return entries;
        }

        /** Returns the size in the log, including the entry headers. */
        long bytes() {
            return bytes;
        }
    }

    /** A histogram bucket: the number of batches with {@code least} to {@code most} entries. */
    record BatchSize(long least, long most, long batches) {}

    /**
     * Counts the journal's commands by type and its batches by size, up to position {@code end}, because a running
     * server keeps appending. Damage ends the scan early, and is recorded in the result.
     */
    static CommandMix of(final Path directory, final long end, final Progress progress) {
        final CommandMix mix = new CommandMix(progress);
        try (JournalReader reader = JournalReader.openOldest(directory)) {
            while (reader.position() < end) {
                final int entries = reader.poll(mix);
                if (entries == 0) {
                    break;
                }
                mix.batchesBySize[SIZES - 1 - Integer.numberOfLeadingZeros(entries)]++;
                mix.largestBatch = Math.max(mix.largestBatch, entries);
            }
        } catch (final JournalDamagedException e) {
            mix.damage = e.getMessage();
        }
        progress.clear();
        return mix;
    }

    @Override
    public void onEntry(
            final long position,
            final long timestampMs,
            final long sessionId,
            final int flags,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final Count count = counts.computeIfAbsent(schema.name(buffer, offset, length), Count::new);
        count.entries++;
        count.bytes += JournalLayout.entryLength(length);
        if ((count.entries & 0xFFFF) == 0) {
            progress.printIfDue(() -> "read the journal up to position " + Text.count(position));
        }
    }

    /** Returns the totals of each command type, the most frequent first. */
    List<Count> counts() {
        return counts.values().stream()
                .sorted(Comparator.comparingLong(Count::entries).reversed().thenComparing(Count::name))
                .toList();
    }

    /** Returns the histogram of batch sizes in ascending power-of-two buckets, up to that of the largest batch. */
    List<BatchSize> batchSizes() {
        return IntStream.range(0, SIZES - Integer.numberOfLeadingZeros(largestBatch))
                .mapToObj(i -> new BatchSize(1L << i, (1L << (i + 1)) - 1, batchesBySize[i]))
                .toList();
    }

    /** Returns a description of the damage that ended the scan early, or null. */
    @Nullable
    String damage() {
        return damage;
    }
}
