package io.stowage.testkit;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.client.space.SpaceClass;
import io.stowage.engine.state.Limits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies random changes to a table, and compares it with a map. */
final class TableTrial<T extends ExtentTable> implements AutoCloseable {
    private static final int MAX_OPERATIONS_PER_CALL = 32;

    /** The changes, in the order in which they are repeated. */
    private enum Change {
        ADD,
        ADD_BATCH,
        REPLACE,
        REMOVE
    }

    private final ExtentTableContract<T> contract;
    final Drive drive;
    final Random random;
    private final NavigableMap<Long, Extent> expected = new TreeMap<>();
    private final Set<Long> deleted = new TreeSet<>();
    private T table;
    private int changes;
    private long lastId;

    TableTrial(final ExtentTableContract<T> contract, final Drive drive, final Random random) throws Exception {
        this.contract = contract;
        this.drive = drive;
        this.random = random;
        table = contract.open(drive.directory("table"));
    }

    T table() {
        return table;
    }

    long nextId() {
        lastId += lastId == 3 ? 1L << 40 : 1;
        return lastId;
    }

    Extent saveNewExtent() throws IOException {
        final Extent extent = randomExtent(nextId());
        table.save(extent);
        expect(extent.id(), extent);
        return extent;
    }

    void change() throws Exception {
        final Change change = Change.values()[changes++ % Change.values().length];
        final Map<Long, @Nullable Extent> next = plan(change);
        apply(next);
        if (change == Change.REMOVE && changes > Change.values().length && random.nextBoolean()) {
            // The keeper may repeat a removal.
            apply(next);
        }
    }

    /** Returns the new state of each extent that a change affects; null for a removal. */
    private Map<Long, @Nullable Extent> plan(final Change change) throws Exception {
        final Map<Long, @Nullable Extent> next = new TreeMap<>();
        for (int i = change == Change.ADD_BATCH ? 2 : 1; i > 0; i--) {
            final long id = prepare(change);
            next.put(id, change == Change.REMOVE ? null : randomExtent(id));
        }
        return next;
    }

    /** Interrupts each kind of change at each of its file operations. Returns false if there were none. */
    boolean interruptEachOperation(final BiConsumer<Drive, Integer> fault) throws Exception {
        boolean wasInterrupted = false;
        for (final Change change : Change.values()) {
            for (int at = 0; at < MAX_OPERATIONS_PER_CALL; at++) {
                saveNewExtent();
                final Map<Long, @Nullable Extent> next = plan(change);
                fault.accept(drive, at);
                if (!interrupt(next)) {
                    break;
                }
                wasInterrupted = true;
            }
        }
        return wasInterrupted;
    }

    private boolean interrupt(final Map<Long, @Nullable Extent> next) throws IOException {
        Exception failure = null;
        try {
            apply(next);
        } catch (final IOException | RuntimeException thrown) {
            if (drive.cancelFault()) {
                throw thrown;
            }
            failure = thrown;
        }
        if (drive.cancelFault()) {
            return false;
        }
        final boolean isUnchanged = failure instanceof IOException && drive.hasPower();
        if (isUnchanged) {
            verify(Rule.ATOMIC_SAVE);
            // Without a power cut, which would hide what the failed call has left in the page cache.
            restartAfterFailure();
        } else {
            cutPower(Rule.ATOMIC_SAVE);
            next.forEach((id, extent) -> {
                if (Objects.equals(table.extent(id), extent)) {
                    expect(id, extent);
                }
            });
        }
        verify(failure == null ? Rule.DURABLE_SAVE : Rule.ATOMIC_SAVE);
        // The keeper retries.
        apply(next);
        return true;
    }

    /** Returns the extent to change. */
    private long prepare(final Change change) throws Exception {
        if (change == Change.ADD || change == Change.ADD_BATCH) {
            return nextId();
        }
        final long id = List.copyOf(expected.keySet()).get(random.nextInt(expected.size()));
        if (change == Change.REMOVE) {
            contract.recordDeletion(table, id);
        }
        return id;
    }

    private void apply(final Map<Long, @Nullable Extent> next) throws IOException {
        final List<Extent> saved =
                next.values().stream().filter(Objects::nonNull).toList();
        switch (saved.size()) {
            case 0 -> table.remove(next.keySet().iterator().next());
            case 1 -> table.save(saved.getFirst());
            default -> table.saveTogether(saved);
        }
        next.forEach(this::expect);
    }

    void expect(final long id, final @Nullable Extent next) {
        if (next == null) {
            expected.remove(id);
            deleted.add(id);
        } else {
            expected.put(id, next);
        }
    }

    Extent randomExtent(final long id) {
        final int width = random.nextInt(1, Limits.MAX_SEGMENTS_PER_EXTENT + 1);
        final ExtentKind kind = new ExtentKind(
                random.nextInt(SpaceClass.COUNT),
                random.nextLong(1, 1L << 40),
                width,
                random.nextBoolean() ? 0 : random.nextInt(width),
                random.nextInt(1_000),
                random.nextInt(255));
        final Extent before = expected.get(id);
        return new Extent(
                id,
                kind,
                before == null ? 0 : before.generation() + random.nextLong(1L << 40),
                random.ints(1, Integer.MAX_VALUE)
                        .distinct()
                        .limit(width)
                        .mapToObj(chunk -> new Segment(chunk, chunk % 4 == 0))
                        .toList());
    }

    /** Saves identities between other changes. The power is cut one operation later each time, or after the save. */
    void saveIdentities() throws Exception {
        if (table.loadTableIdentity() == null) {
            return;
        }
        TableIdentity stored = verifyIdentity(TableIdentity.UNASSIGNED);
        for (int at = 0; at < 12; at++) {
            final TableIdentity next = new TableIdentity(
                    random.nextInt(1, Integer.MAX_VALUE), random.nextLong(), random.nextLong(1, Long.MAX_VALUE));
            drive.cutPowerAfter(at < 10 ? at : Integer.MAX_VALUE);
            try {
                table.saveTableIdentity(next);
            } catch (final IOException | RuntimeException failure) {
                if (drive.hasPower()) {
                    throw failure;
                }
            }
            if (drive.cancelFault()) {
                stored = verifyIdentity(next);
            }
            cutPower(Rule.TABLE_IDENTITY);
            stored = next.equals(table.loadTableIdentity()) ? next : verifyIdentity(stored);
            verify(Rule.DURABLE_SAVE);
            change();
            restart();
            verifyIdentity(stored);
        }
    }

    private TableIdentity verifyIdentity(final TableIdentity identity) {
        final TableIdentity found = table.loadTableIdentity();
        Rule.TABLE_IDENTITY.check(identity.equals(found), () -> "Expected " + identity + "\nbut found " + found);
        return identity;
    }

    void restart() throws Exception {
        if (table instanceof AutoCloseable closeable) {
            closeable.close();
        }
        reopen(Rule.TABLE_CONTENT);
    }

    void restartAfterFailure() {
        Drive.closeQuietly(table);
        reopen(Rule.ATOMIC_SAVE);
    }

    void cutPower(final Rule rule) {
        drive.powerCycle(table);
        reopen(rule);
    }

    private void reopen(final Rule rule) {
        table = rule.require("open the table again", () -> contract.open(drive.directory("table")));
    }

    void verify(final Rule rule) {
        final long unknown = lastId + 1;
        for (final long id : Stream.of(expected.keySet(), deleted, Set.of(unknown))
                .flatMap(Set::stream)
                .toList()) {
            final Optional<Extent> found =
                    rule.require("read extent " + id, () -> Optional.ofNullable(table.extent(id)));
            rule.check(
                    Objects.equals(found.orElse(null), expected.get(id)),
                    () -> "Expected " + expected.get(id) + "\nbut found " + found.orElse(null));
        }
        final List<Extent> all = rule.require("read all extents", () -> List.copyOf(table.extents()));
        rule.check(
                all.size() == expected.size() && all.containsAll(expected.values()),
                () -> "extents() returns " + all + "\ninstead of " + expected.values());
        deleted.forEach(id ->
                Rule.DELETION_RECORD.check(table.wasDeleted(id), () -> "It is false for the deleted extent " + id));
        Rule.DELETION_RECORD.check(
                !table.wasDeleted(unknown),
                () -> "It is true for extent " + unknown + ", which this table has never seen");
    }

    @Override
    public void close() {
        drive.release();
        Drive.closeQuietly(table);
    }
}
