package io.stowage.server.journal;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Verifies every checksum and position of a journal, and reports how far it is intact. */
public final class JournalVerifier {
    private long batches;
    private long entries;
    private @Nullable String damage;

    private JournalVerifier() {}

    /**
     * The result of a verification.
     *
     * @param batches the number of intact batches before any damage.
     * @param firstPosition the position at which the journal starts, above 0 if old files were deleted.
     * @param lastPosition the position after the last intact entry.
     * @param tornBytes the length of a torn tail, which is not damage: the next start truncates it, or a running server
     *     is still writing it.
     * @param damage a one-line description of the first damage, or null.
     */
    public record Result(
            long batches,
            long entries,
            long firstPosition,
            long lastPosition,
            long tornBytes,
            @Nullable String damage) {
        /** Returns whether the journal is intact, apart from any torn tail. */
        public boolean ok() {
            return damage == null;
        }
    }

    /**
     * Verifies a journal, which may be in use. Damage is reported in the result rather than thrown.
     *
     * @throws JournalException if the files cannot be read or have a newer format.
     */
    public static Result verify(final Path directory) {
        return verify(directory, (position, timestampMs, sessionId, flags, buffer, offset, length) -> {});
    }

    /**
     * Verifies a journal, which may be in use, and passes its entries to a handler. Damage is reported in the result
     * rather than thrown.
     *
     * @throws JournalException if the files cannot be read or have a newer format.
     */
    public static Result verify(final Path directory, final JournalEntryHandler handler) {
        return new JournalVerifier().run(directory, handler);
    }

    private Result run(final Path directory, final JournalEntryHandler handler) {
        try (JournalReader reader = JournalReader.openOldest(directory)) {
            final long firstPosition = reader.position();
            final long tornBytes = readAll(reader, handler);
            return new Result(batches, entries, firstPosition, reader.position(), tornBytes, damage);
        }
    }

    private long readAll(final JournalReader reader, final JournalEntryHandler handler) {
        try {
            int delivered = reader.poll(handler);
            while (delivered > 0) {
                batches++;
                entries += delivered;
                delivered = reader.poll(handler);
            }
            return reader.checkTail();
        } catch (final JournalDamagedException ex) {
            damage = ex.getMessage();
            return 0;
        }
    }
}
