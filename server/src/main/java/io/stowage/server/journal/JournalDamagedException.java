package io.stowage.server.journal;

import java.nio.file.Path;

/** Thrown if the journal is damaged before its tail, so that truncating it would lose acknowledged entries. */
public final class JournalDamagedException extends JournalException {
    private static final long serialVersionUID = 1L;

    JournalDamagedException(final long position, final Path file, final String reason) {
        super("journal is damaged at position " + position + " in " + file + ": " + reason
                + "; restore the directory from a snapshot, a replica or a backup");
    }
}
