package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.Reason;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class FencingTest extends StoreFixture {
    private long startFenced(final MemoryTable table) {
        disks.isFenced = true;
        assertThat(start(table)).isEqualTo(Reason.NONE);
        final long epoch = store.keeper.fencingToken().epoch();
        assertThat(disks.epochs.values()).containsExactly(epoch, epoch, epoch);
        return epoch;
    }

    private FencingToken writeToken() {
        try (ExtentWrite write = Objects.requireNonNull(store.keeper.tryWrite(1, 0, 1))) {
            return write.token();
        }
    }

    @Test
    void shouldOrderWritesCopiesAndDeletionsWithinOneEpoch() {
        final long epoch = startFenced(store.table.asOnDisk());
        final Disk drained = writeOne(TWO).getFirst();
        final FencingToken first = writeToken();
        drain(drained.chunk);

        final List<FencingToken> tokens =
                List.of(first, disks.copies.getFirst().token(), disks.deletionTokens.getFirst(), writeToken());
        assertThat(tokens)
                .allMatch(each -> each.epoch() == epoch)
                .extracting(FencingToken::sequence)
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldRaiseTheEpochEvenIfTableAndServerHaveBothForgottenIt() {
        final MemoryTable backup = store.table.asOnDisk();
        final List<Long> epochs = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            epochs.add(startFenced(store.table.asOnDisk()));
        }
        store.loseState();
        List.of(1, 2, 3).forEach(store::register);

        epochs.add(startFenced(backup));

        assertThat(epochs).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void shouldNotOvertakeAHigherEpochWithoutTheServer() {
        final long successor = startFenced(store.table.asOnDisk()) + TableVersions.of(50, 0);
        store.disconnect();
        final TableIdentity identity = store.table.identity;
        disks.epochs.put(1, successor);

        store.runFor(2 * Store.COMPARE_MS);

        assertThat(disks.epochs).containsEntry(1, successor);
        assertThat(store.table.identity).isEqualTo(identity);
        assertThat(store.keeper.tryWrite(1, 0, 1)).isNull();
    }

    @Test
    void shouldIgnoreADiskWithAnImpossibleEpoch() {
        final long epoch = startFenced(store.table.asOnDisk());
        disks.epochs.put(1, Long.MAX_VALUE);

        store.runFor(Store.COMPARE_MS + 5_000);

        assertThat(writeToken().epoch()).isEqualTo(epoch);
        assertThat(store.errors).anyMatch(error -> error.contains("impossible epoch"));
    }

    @Test
    void shouldRequireATableWithIdentity() {
        assertThatThrownBy(() -> startFenced(new MemoryTable().withoutIdentity()))
                .hasMessageContaining("saveTableIdentity");
    }
}
