package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an orphan is kept while it may be the last copy of its extent. */
class KeeperOrphanTest {
    private static final long ID = 1;

    private boolean deletesFail;
    private int deleteCalls;
    private final MemoryDisks disks = new MemoryDisks(new Random(1)) {
        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            deleteCalls++;
            return deletesFail
                    ? CompletableFuture.failedFuture(new IOException("timed out"))
                    : super.delete(chunk, extent);
        }
    };
    private final Store store = new Store(2, disks, new MemoryTable(), _ -> {});

    @AfterEach
    void close() {
        store.close();
    }

    /** Restarts the keeper with one extent that has a replica on each of the chunks. */
    private void startWithReplicasOn(final int... chunks) throws IOException {
        store.table.save(new Extent(
                ID,
                ExtentKind.replicas(Store.THICK, Store.MIB, chunks.length),
                1,
                IntStream.of(chunks)
                        .mapToObj(chunk -> new Segment(chunk, false))
                        .toList()));
        IntStream.of(chunks).forEach(chunk -> disks.of(chunk).put(ID, 1));
        store.restart(store.table);
        store.runFor(10_000);
    }

    private void addOrphanThatCannotBeDeleted() {
        deletesFail = true;
        disks.of(1).put(ID, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotRelyOnADiskThatAPeriodicComparisonFoundIncomplete(final boolean isReplicated) throws IOException {
        store.addDisk();
        addOrphanThatCannotBeDeleted();
        startWithReplicasOn(isReplicated ? new int[] {2, 3} : new int[] {2});
        store.table.isFull = isReplicated;
        disks.of(2).files.clear();
        disks.of(3).files.clear();
        store.runFor(Store.COMPARE_MS);

        deletesFail = false;
        store.runFor(20_000);

        assertThat(disks.of(1).files).hasSize(1);
    }

    @Test
    void shouldNotRelyOnADiskWhoseRestartIsStillQueued() throws IOException {
        while (disks.all.size() < 20) {
            store.addDisk();
        }
        addOrphanThatCannotBeDeleted();
        startWithReplicasOn(20);
        disks.of(20).files.clear();
        disks.all.values().forEach(disk -> disk.incarnation++);
        store.tap = new Store.Tap() {
            @Override
            public void beforeClient(final UnsafeBuffer frame) {
                if (deletesFail
                        && new MessageHeaderDecoder().wrap(frame, 0).templateId() == ChunksReplyDecoder.TEMPLATE_ID) {
                    // The deletion is due again in the first poll after the listing.
                    deletesFail = false;
                    store.protocol.onFrame(frame, 0, frame.capacity(), store.nowNs());
                    store.keeper.poll(store.protocol, store.nowNs() + TimeUnit.SECONDS.toNanos(5));
                }
            }
        };

        store.await("the loss is found", () -> store.keeper.status().lost() == 1);
        store.runFor(20_000);

        assertThat(deletesFail).isFalse();
        assertThat(disks.of(1).files).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDeleteNothingWhileTheServerIsUnreachable(final boolean keepsSession) throws IOException {
        addOrphanThatCannotBeDeleted();
        startWithReplicasOn(2);
        if (keepsSession) {
            store.delayedUntilNs = Long.MAX_VALUE;
            store.runFor(60_000);
        } else {
            store.disconnect();
        }

        deletesFail = false;
        store.runFor(20_000);
        assertThat(disks.of(1).files).hasSize(1);

        store.delayedUntilNs = 0;
        store.connect();
        store.await("it is deleted", disks.of(1).files::isEmpty);
    }

    @Test
    void shouldCompareADestinationOnWhichADeletionFailedBeforeDeletingTheSource() throws IOException {
        addOrphanThatCannotBeDeleted();
        startWithReplicasOn(2);
        assertThat(deleteCalls).isPositive();
        disks.extraDelayMs = 10_000;
        store.server.require(store.server.removeChunk(store.operator, 2));
        store.await("it is being copied", () -> store.keeper.isCopying(ID));
        store.runFor(8_000);

        // The deletion that timed out takes effect.
        disks.of(1).files.clear();
        deletesFail = false;
        store.await("the source is deleted", disks.of(2).files::isEmpty);

        assertThat(disks.of(1).generation(store.extent(ID))).isEqualTo(1);
    }
}
