package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.AcceptTableEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which tables a keeper starts on. */
class TableProofTest extends StoreFixture {
    private static TableIdentity identity(final MemoryTable table) {
        return Objects.requireNonNull(table.identity);
    }

    @ParameterizedTest
    @CsvSource({
        "backup, TABLE_OUTDATED",
        "unmarked, TABLE_OUTDATED",
        "empty, TABLE_EMPTY",
        "foreign, TABLE_FOREIGN",
        "different, TABLE_DIFFERENT"
    })
    void shouldRefuseAWrongTableAndChangeNothing(final String mistake, final Reason reason) {
        writeOne(THREE);
        final MemoryTable wrong = mistake.equals("empty") ? new MemoryTable() : store.table.asOnDisk();
        addDisks(3);
        drain(1, 2, 3);
        store.awaitConsistent();
        final MemoryTable right = store.table.asOnDisk();
        final TableIdentity own = identity(right);
        wrong.identity = switch (mistake) {
            case "unmarked" -> TableIdentity.UNASSIGNED;
            case "foreign" -> new TableIdentity(own.sender() + 1, own.id(), own.version());
            case "different" -> new TableIdentity(own.sender(), own.id() + 2, own.version());
            default -> wrong.identity;
        };
        final List<?> before = List.of(
                files(), wrong.extents(), identity(wrong), store.queries().space());

        assertThat(start(wrong)).isEqualTo(reason);

        assertThat(findings()).contains(TroubleKind.TABLE_REFUSED);
        assertThat(List.of(
                        files(),
                        wrong.extents(),
                        identity(wrong),
                        store.queries().space()))
                .isEqualTo(before);
        assertThat(start(right)).isEqualTo(Reason.NONE);
        assertThat(findings()).doesNotContain(TroubleKind.TABLE_REFUSED);
    }

    @Test
    void shouldRefuseABackupThatLacksOnlyAnAllocation() {
        final MemoryTable backup = store.table.asOnDisk();
        writeOne(THREE);
        assertThat(start(backup)).isEqualTo(Reason.TABLE_OUTDATED);
    }

    @Test
    void shouldRefuseATableOnceItsCopyWasUsed() {
        writeOne(THREE);
        final MemoryTable original = store.table;
        assertThat(start(original.asOnDisk())).isEqualTo(Reason.NONE);
        assertThat(start(original)).isEqualTo(Reason.TABLE_OUTDATED);
    }

    @Test
    void shouldAcceptTheRightTableAfterACrashAtAnyStep() throws IOException {
        store.fill(40, THREE);
        for (int steps = 1; steps <= 40; steps++) {
            store.delete(steps);
            store.runFor(steps % 7 * 100L);
            store.restart(store.table.asOnDisk());
            store.runFor(steps % 6 * 100L);
            assertThat(start(store.table.asOnDisk())).isEqualTo(Reason.NONE);
        }
    }

    @Test
    void shouldReplaceTheRecordedTableWithOneThatAnOperatorAccepts() {
        writeOne(THREE);
        final MemoryTable backup = store.table.asOnDisk();
        for (int i = 0; i < 5; i++) {
            writeOne(THREE);
        }
        final MemoryTable newest = store.table.asOnDisk();
        assertThat(start(backup)).isEqualTo(Reason.TABLE_OUTDATED);

        store.server.require(store.server.submit(store.server
                .begin(new AcceptTableEncoder(), store.operator)
                .em(Store.EM)
                .tableVersion(identity(backup).version())
                .encodedLength()));

        assertThat(start(backup)).isEqualTo(Reason.NONE);
        assertThat(store.keeper.unknownExtents()).containsExactly(2L, 3L, 4L, 5L, 6L);
        assertThat(start(newest)).isEqualTo(Reason.TABLE_OUTDATED);
        assertThat(start(backup)).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldStartAFreshTableOnEmptyDisksAndReportASilentOne() {
        writeOne(THREE).forEach(disk -> disk.files.clear());
        store.awaitCounted();
        disks.unlisted.add(1);

        assertThat(start(new MemoryTable())).isEqualTo(Reason.NONE);

        // The segments that were last reported are gone, which an operator must accept.
        assertThat(findings()).containsExactly(TroubleKind.DISKS_UNLISTED, TroubleKind.TABLE_INCOMPLETE);
        assertThat(store.errors).anyMatch(error -> error.contains("without the listings"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseAnEmptyTableWhileAllDisksWithDataAreSilent(final boolean isReported) {
        writeOne(TWO).forEach(disk -> disks.unlisted.add(disk.chunk));
        if (isReported) {
            store.awaitCounted();
        }
        assertThat(start(new MemoryTable())).isEqualTo(Reason.TABLE_UNVERIFIED);
    }

    @Test
    void shouldDestroyNothingForAChangeThatTheServerHasNotRecorded() throws IOException {
        final Disk stale = writeOne(THREE).getFirst();
        writeOne(THREE);
        final Map<Name, Long> before = files();
        markStale(stale);
        store.delete(2);
        store.table.isFull = true;

        store.runFor(20_000);
        assertThat(files()).isEqualTo(before);
        assertThat(disks.copies).isEmpty();

        store.table.isFull = false;
        store.awaitConsistent();
    }
}
