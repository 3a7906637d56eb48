package io.stowage.common.explain;

import io.stowage.codecs.ResultCode;
import io.stowage.common.journal.AppliedCommand;
import io.stowage.common.journal.CommandSchema;
import io.stowage.common.journal.JournalDirectory;
import io.stowage.common.journal.JournalEntry;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.Limits;
import io.stowage.server.history.HistoryObserver;
import io.stowage.server.journal.JournalReader;
import io.stowage.server.snapshot.EarlierJournals;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds reservation requests in a journal, by log position or by extent manager and space version (the counter with
 * which it tags its requests). Read-only.
 */
public final class History {
    private static final int PROGRESS_INTERVAL = 1 << 10;

    private final Path directory;
    private final Limits limits;
    private final HistoryObserver observer;
    private long batches;

    public History(final Path directory, final Limits limits, final HistoryObserver observer) {
        this.directory = directory;
        this.limits = limits;
        this.observer = observer;
    }

    /**
     * A reservation's journal entry, and the state just before it. Must be closed.
     *
     * @param engine an engine with all earlier entries applied.
     */
    public record Moment(Engine engine, JournalEntry entry) implements AutoCloseable {
        @Override
        public void close() {
            engine.close();
        }
    }

    /**
     * Returns the space reservation request at a log position, with an engine replayed to just before it. Throws
     * {@link ToolException} if there is no such request.
     */
    public Moment at(final long position) {
        final long oldest = JournalDirectory.oldestState(directory);
        if (position <= oldest) {
            for (final EarlierJournals.Kept earlier : EarlierJournals.list(directory)) {
                if (position <= earlier.nextPosition()) {
                    return new History(earlier.directory(), limits, observer).at(position);
                }
            }
            throw new ToolException("the history in " + directory + " begins after position " + Text.count(oldest)
                    + ", but the request is at " + Text.count(position)
                    + ": try another member's data directory, or a backup");
        }
        final Engine engine = before(position);
        boolean isFound = false;
        try (JournalReader reader = JournalReader.open(directory, engine.position())) {
            final Seeker seeker = new Seeker(engine, position);
            while (seeker.after == null && reader.poll(seeker::onEntry) > 0) {
                showProgress(reader);
            }
            observer.onProgressEnd();
            final JournalEntry entry = seeker.found(directory);
            isFound = true;
            return new Moment(engine, entry);
        } finally {
            if (!isFound) {
                engine.close();
            }
        }
    }

    private void showProgress(final JournalReader reader) {
        if (++batches % PROGRESS_INTERVAL == 0) {
            observer.onProgress(() -> "read the journal up to position " + Text.count(reader.position()));
        }
    }

    /**
     * Returns an engine loaded from the latest snapshot before a position, or an empty one if there is no such
     * snapshot.
     */
    private Engine before(final long position) {
        return new SnapshotStore(directory)
                .restoreForReplay(limits, 0, position - 1)
                .engine();
    }

    /** Replays the entries before a position, and records the entry at it and, for error messages, its neighbours. */
    private static final class Seeker {
        private final CommandSchema schema = new CommandSchema();
        private final Engine engine;
        private final long wanted;
        private @Nullable JournalEntry before;
        private @Nullable JournalEntry at;
        private @Nullable JournalEntry after;
        private long reservationBefore;

        private Seeker(final Engine engine, final long wanted) {
            this.engine = engine;
            this.wanted = wanted;
        }

        private void onEntry(
                final long position,
                final long timestampMs,
                final long sessionId,
                final int flags,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (position > wanted) {
                // The following entry is needed only if there is none at the wanted position.
                after = after == null
                        ? JournalEntry.copy(position, timestampMs, sessionId, flags, buffer, offset, length)
                        : after;
            } else if (position == wanted) {
                at = JournalEntry.copy(position, timestampMs, sessionId, flags, buffer, offset, length);
                after = at;
            } else {
                if (Reservation.of(position, timestampMs, buffer, offset, length) != null) {
                    reservationBefore = position;
                }
                engine.onEntry(position, timestampMs, sessionId, buffer, offset, length, ReplySink.NONE);
                before =
                        JournalEntry.copy(position, timestampMs, sessionId, flags, buffer, offset, Math.min(length, 8));
            }
        }

        private JournalEntry found(final Path directory) {
            if (at == null) {
                throw new ToolException(notThere(directory));
            }
            final DirectBuffer frame = at.frame();
            if (Reservation.of(at.position(), at.timestampMs(), frame, 0, frame.capacity()) == null) {
                throw new ToolException("position " + wanted + " holds a " + schema.name(frame, 0, frame.capacity())
                        + ", not a reservation"
                        + (reservationBefore == 0
                                ? "; there is none before it"
                                : "; the last one before it is at " + reservationBefore));
            }
            return at;
        }

        private String notThere(final Path directory) {
            if (before == null && after == null) {
                return "the journal in " + directory + " is empty: nothing was reserved yet";
            }
            final String nearest = before == null
                    ? "the first is " + named(after)
                    : after == null
                            ? "the journal ends with " + named(before)
                            : "the nearest are " + named(before) + " and " + named(after);
            return "there is no entry at position " + wanted + "; " + nearest;
        }

        private String named(final @Nullable JournalEntry entry) {
            return entry == null
                    ? ""
                    : entry.position() + " ("
                            + schema.name(entry.frame(), 0, entry.frame().capacity()) + ")";
        }
    }

    /**
     * Returns, in log order, the reservation requests that an extent manager tagged with this space version number.
     * Throws {@link ToolException} if there are none.
     */
    public List<Reservation> find(final int em, final long version) {
        final List<Reservation> found = new ArrayList<>();
        final Map<Integer, SeenVersions> versions = new TreeMap<>();
        final long[] entries = {0};
        try (JournalReader reader = JournalReader.openOldest(directory)) {
            int delivered;
            do {
                delivered = reader.poll((position, timestampMs, sessionId, flags, buffer, offset, length) -> {
                    entries[0]++;
                    final Reservation each = Reservation.of(position, timestampMs, buffer, offset, length);
                    if (each != null) {
                        versions.computeIfAbsent(each.em(), key -> new SeenVersions(version))
                                .add(each.version());
                        if (each.em() == em && each.version() == version) {
                            found.add(each);
                        }
                    }
                });
                showProgress(reader);
            } while (delivered > 0);
        }
        observer.onProgressEnd();
        if (found.isEmpty()) {
            throw new ToolException(notFound(em, version, entries[0], versions));
        }
        return found;
    }

    private String notFound(
            final int em, final long version, final long entries, final Map<Integer, SeenVersions> versions) {
        if (entries == 0) {
            return "the journal in " + directory + " is empty: nothing was reserved yet";
        }
        if (versions.isEmpty()) {
            return "no reservation was made in the " + Text.count(entries) + " entries of " + directory;
        }
        final SeenVersions ofEm = versions.get(em);
        if (ofEm == null) {
            return "extent manager " + em + " has no reservations; extent managers with reservations: "
                    + someOf(versions.keySet());
        }
        return "extent manager " + em + " has reserved nothing under version " + version + "; its versions are "
                + ofEm.text();
    }

    private static String someOf(final Iterable<?> all) {
        final List<String> names = new ArrayList<>();
        all.forEach(each -> names.add(String.valueOf(each)));
        final int shown = Math.min(names.size(), 8);
        return names.stream().limit(shown).collect(Collectors.joining(", "))
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }

    /**
     * The result of a reservation.
     *
     * @param extents the chunks of each granted extent, over all items. A copy has only its destination.
     */
    public record Outcome(ResultCode result, List<List<Integer>> extents) {}

    /** Replays the journal to obtain the result of each reservation. The list must be in log order. */
    public List<Outcome> results(final List<Reservation> reservations) {
        final Map<Long, Outcome> outcomes = new TreeMap<>();
        reservations.forEach(each -> outcomes.put(each.position(), new Outcome(ResultCode.NULL_VAL, List.of())));
        final long last = reservations.getLast().position();
        try (Engine engine = before(reservations.getFirst().position());
                JournalReader reader = JournalReader.open(directory, engine.position())) {
            final AppliedCommand command = new AppliedCommand();
            int delivered;
            do {
                delivered = reader.poll((position, timestampMs, sessionId, flags, buffer, offset, length) -> {
                    if (position <= last) {
                        command.onEntry(position, timestampMs, sessionId, buffer, offset, length);
                        engine.onEntry(position, timestampMs, sessionId, buffer, offset, length, command);
                        outcomes.computeIfPresent(position, (_, _) -> outcome(command));
                    }
                });
                showProgress(reader);
            } while (delivered > 0 && reader.position() < last);
        }
        observer.onProgressEnd();
        return List.copyOf(outcomes.values());
    }

    private static Outcome outcome(final AppliedCommand command) {
        return new Outcome(
                command.result(),
                command.items().stream()
                        .flatMap(item -> item.extents().stream())
                        .toList());
    }
}
