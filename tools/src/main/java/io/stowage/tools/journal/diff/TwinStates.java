package io.stowage.tools.journal.diff;

import io.stowage.common.journal.JournalEntry;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.Limits;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the same entries to two engines and finds the first entry after which their states differ. The hashes are
 * compared periodically; on a mismatch, a binary search replays the entries since the last match.
 */
final class TwinStates {
    /** The number of entries between two comparisons, all of which are buffered for the search. */
    private static final int INTERVAL = 1 << 16;

    private final Engine one;
    private final Engine other;
    private final Limits oneLimits;
    private final Limits otherLimits;
    private final List<JournalEntry> uncheckedEntries = new ArrayList<>();
    private UnsafeBuffer oneCheckpoint;
    private UnsafeBuffer otherCheckpoint;
    private @Nullable JournalEntry divergingEntry;

    /** Starts from two engines at the same position. The caller remains responsible for closing them. */
    TwinStates(final Engine one, final Limits oneLimits, final Engine other, final Limits otherLimits) {
        this.one = one;
        this.oneLimits = oneLimits;
        this.other = other;
        this.otherLimits = otherLimits;
        oneCheckpoint = copy(one);
        otherCheckpoint = copy(other);
    }

    /** Returns whether the two state hashes are currently equal. */
    boolean isEqual() {
        return one.stateHash() == other.stateHash();
    }

    /** Applies an entry to both engines. Returns false if a periodic comparison finds that they differ. */
    boolean apply(final JournalEntry entry) {
        entry.applyTo(one, ReplySink.NONE);
        entry.applyTo(other, ReplySink.NONE);
        uncheckedEntries.add(entry);
        return uncheckedEntries.size() < INTERVAL || compare();
    }

    /**
     * Returns whether the two engines' states are equal. If so, saves them as checkpoints; if not, finds the first
     * entry after which they differ, and returns false from then on.
     */
    boolean compare() {
        if (divergingEntry == null && isEqual()) {
            oneCheckpoint = copy(one);
            otherCheckpoint = copy(other);
            uncheckedEntries.clear();
        } else if (divergingEntry == null) {
            divergingEntry = search();
        }
        return divergingEntry == null;
    }

    /** Returns the first entry after which the states differ, or null if no difference has been found. */
    @Nullable
    JournalEntry divergingEntry() {
        return divergingEntry;
    }

    private JournalEntry search() {
        int equal = 0;
        int different = uncheckedEntries.size();
        while (different - equal > 1) {
            final int middle = (equal + different) >>> 1;
            if (hash(oneCheckpoint, oneLimits, middle) == hash(otherCheckpoint, otherLimits, middle)) {
                equal = middle;
            } else {
                different = middle;
            }
        }
        return uncheckedEntries.get(different - 1);
    }

    private long hash(final UnsafeBuffer start, final Limits limits, final int entries) {
        try (Engine engine = new Engine(limits)) {
            engine.load(start, 0, start.capacity());
            for (final JournalEntry entry : uncheckedEntries.subList(0, entries)) {
                entry.applyTo(engine, ReplySink.NONE);
            }
            return engine.stateHash();
        }
    }

    private static UnsafeBuffer copy(final Engine engine) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        engine.snapshot((buffer, offset, length) -> {
            final byte[] part = new byte[length];
            buffer.getBytes(offset, part);
            bytes.writeBytes(part);
        });
        return new UnsafeBuffer(bytes.toByteArray());
    }
}
