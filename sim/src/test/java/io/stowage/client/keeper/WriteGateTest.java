package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests single interleavings of writes with the refresh of a replica, and the guards against an application's mistakes. */
class WriteGateTest implements BlockCopier {
    private static final long ID = 1;
    private static final int BLOCK_BYTES = 100_000;

    private final List<Long> offsets = new ArrayList<>();
    private final CompletableFuture<Long> seal = new CompletableFuture<>();
    private Function<Copy, CompletableFuture<Long>> onCopy = copy -> copy.inBlocks(BLOCK_BYTES, this);
    private Function<Long, CompletableFuture<Long>> onBlock = _ -> CompletableFuture.completedFuture(generation());
    private long copiedBytes;
    private long sealedGeneration;

    private final MemoryDisks disks = new MemoryDisks(new Random(1)) {
        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            copies.add(copy);
            return onCopy.apply(copy);
        }
    };
    private final Store store = new Store(3, disks, new MemoryTable(), _ -> {});
    private final int stale =
            store.fill(1, Store.REPLICAS).getFirst().currentChunks().getFirst();

    @Override
    public CompletableFuture<?> create() {
        return CompletableFuture.allOf();
    }

    @Override
    public CompletableFuture<Long> copyBlock(final long offset, final int length) {
        offsets.add(offset);
        copiedBytes += length;
        return onBlock.apply(offset);
    }

    @Override
    public CompletableFuture<?> seal(final long generation) {
        sealedGeneration = generation;
        return seal;
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void shouldWaitForAnEarlierWriteAndSaveItsGenerationBeforeTheSeal() throws IOException {
        final ExtentWrite early = open(BLOCK_BYTES, BLOCK_BYTES);
        final ExtentWrite closedTwice = open(0, 0);
        closedTwice.close();
        closedTwice.close();
        startCopy();
        store.runFor(5_000);
        assertThat(copiedBytes).isEqualTo(Store.MIB);
        assertThat(sealedGeneration).isZero();

        offsets.clear();
        store.write(ID);
        early.close();
        store.runFor(1_000);
        assertThat(offsets).containsExactly((long) BLOCK_BYTES);
        assertThat(sealedGeneration).isEqualTo(2);
        assertThat(store.table.asOnDisk().extent(ID)).isEqualTo(store.extent(ID));
        assertThat(store.keeper.tryWrite(ID, 0, 1)).isNull();

        seal.complete(0L);
        store.runFor(1);
        assertThat(Extents.isCurrentOn(store.extent(ID), stale)).isTrue();
        open(0, 1).close();
    }

    @Test
    void shouldDiscardACopyThatAdmitsAWriteAfterACancellationDuringTheSeal() throws IOException {
        startCopy();
        store.await("it is sealing", () -> sealedGeneration > 0);
        disks.copies.getFirst().cancel();
        open(0, 1).close();
        seal.complete(0L);
        assertDiscarded("cancelled");
    }

    @Test
    void shouldAdmitWritesButNotRetryWhileAStepOfAFailedCopyRuns() throws IOException {
        final CompletableFuture<Long> slow = new CompletableFuture<>();
        onBlock = offset -> offset == 0 ? slow : CompletableFuture.failedFuture(new IOException("bad sector"));
        startCopy();
        store.runFor(10_000);
        open(0, Store.MIB).close();
        open(0, Store.MIB).close();
        assertThat(offsets).hasSize(4);
        slow.complete(1L);
        assertDiscarded("bad sector");
    }

    @Test
    void shouldDiscardACopyOfAnOutdatedSource() throws IOException {
        onBlock = offset -> CompletableFuture.completedFuture(offset == BLOCK_BYTES ? 0L : 1L);
        startCopy();
        assertDiscarded("a source has generation 0, but the table had 1");
    }

    @Test
    void shouldDiscardACopyAfterAnUndeclaredWrite() throws IOException {
        startCopy();
        store.write(ID);
        open(0, 1).close();
        assertDiscarded("write between tryWrite and close");
    }

    @Test
    void shouldRejectWritesOutsideTheExtent() throws IOException {
        assertThatThrownBy(() -> open(-1, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> open(1, Long.MAX_VALUE)).isInstanceOf(IllegalArgumentException.class);
        startCopy();
        open(Store.MIB, 1).close();
        assertDiscarded("a write ends at byte 1048577");
    }

    @Test
    void shouldDiscardACopyWhoseFailureTheApplicationHides() throws IOException {
        onCopy = copy -> copy.inBlocks(BLOCK_BYTES, this).exceptionally(_ -> generation());
        onBlock = _ -> {
            throw new IllegalStateException();
        };
        startCopy();
        assertDiscarded("the copy is incomplete");
    }

    @Test
    void shouldBlockWritesDuringAWholeSegmentCopyAndDiscardOneThatOverlapsAWrite() throws IOException {
        onCopy = _ -> seal;
        final ExtentWrite early = open(0, 1);
        startCopy();
        assertThat(store.keeper.tryWrite(ID, 0, 1)).isNull();
        early.close();
        seal.complete(generation());
        assertDiscarded("a write was open when the copy began");
        store.awaitConsistent();
    }

    @Test
    void shouldSaveAGenerationFromBeforeTheCopyBeforeTheSeal() throws IOException {
        store.keeper.markStale(ID, stale, store.nowNs());
        store.write(ID);
        store.await("it is sealing", () -> sealedGeneration > 0);
        assertThat(store.table.asOnDisk().extents())
                .extracting(Extent::generation)
                .containsExactly(sealedGeneration);
    }

    /** After a restart, the segments are ahead of the table until a write gives them the table's next generation. */
    @ParameterizedTest
    @CsvSource({"true, 2", "false, 7"})
    void shouldAdoptTheSourcesGenerationUnlessAWriteReplacedIt(final boolean isWritten, final long expected)
            throws IOException {
        final CompletableFuture<Long> slow = new CompletableFuture<>();
        onBlock = offset -> generation() > 1
                ? CompletableFuture.completedFuture(generation())
                : offset == 0 ? slow : CompletableFuture.completedFuture(7L);
        final ExtentWrite write = open(BLOCK_BYTES, 1);
        startCopy();
        store.runFor(1_000);
        if (isWritten) {
            store.write(ID);
        }
        write.close();
        slow.complete(7L);
        store.await("it is sealing", () -> sealedGeneration > 0);
        assertThat(sealedGeneration).isEqualTo(expected);
    }

    @Test
    void shouldFailAWaitingWriteWhenTheKeeperIsClosed() throws IOException {
        startCopy();
        store.await("it is sealing", () -> sealedGeneration > 0);
        store.keeper.close();
        assertThatThrownBy(() -> store.keeper.tryWrite(ID, 0, 1)).hasMessageContaining("closed");
    }

    @Test
    void shouldAdmitNoWriteAfterAnotherKeeperTookOver() {
        store.keeper.events().onStopped(ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, 2, 1);
        assertThatThrownBy(() -> store.keeper.tryWrite(ID, 0, 1)).hasMessageContaining("stopped permanently");
    }

    private long generation() {
        return store.extent(ID).generation();
    }

    private ExtentWrite open(final long offset, final long length) {
        return Objects.requireNonNull(store.keeper.tryWrite(ID, offset, length));
    }

    private void startCopy() throws IOException {
        store.keeper.markStale(ID, stale, store.nowNs());
        store.await("the copy begins", () -> store.keeper.isCopying(ID));
    }

    private void assertDiscarded(final String reason) {
        store.await("the copy ends", () -> !store.keeper.isCopying(ID));
        assertThat(Extents.isCurrentOn(store.extent(ID), stale)).isFalse();
        assertThat(store.errors).singleElement().asString().contains(reason);
    }
}
