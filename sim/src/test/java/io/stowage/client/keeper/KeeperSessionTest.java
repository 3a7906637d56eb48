package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what happens to work in progress when the keeper loses the server, is stopped or is closed. */
class KeeperSessionTest {
    enum Outage {
        DISCONNECTED,
        UNANSWERED,
        STOPPED
    }

    private final PolicyCluster cluster = new PolicyCluster(1);
    private final Store store = cluster.store;
    private final Extent extent;

    KeeperSessionTest() {
        cluster.addNodes(4, 200, 200);
        extent = store.extent(cluster.fill(1, ExtentPolicy.of(FAST)).getFirst());
        store.runFor(5_000);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldDiscardAConversionThatEndsDuringAnOutage(final Outage outage) {
        cluster.setPolicy(List.of(extent.id()), ExtentPolicy.of(CODED));
        assertDiscardedAndRepeated(outage);
    }

    @ParameterizedTest
    @EnumSource
    void shouldDiscardAMoveThatEndsDuringAnOutage(final Outage outage) {
        store.server.require(
                store.server.removeChunk(store.operator, extent.currentChunks().getFirst()));
        assertDiscardedAndRepeated(outage);
    }

    private void assertDiscardedAndRepeated(final Outage outage) {
        store.disks.extraDelayMs = 60_000;
        store.await("it runs", () -> store.keeper.isCopying(extent.id()));
        switch (outage) {
            case DISCONNECTED -> store.disconnect();
            case UNANSWERED -> store.delayedUntilNs = Long.MAX_VALUE;
            case STOPPED -> stop();
        }
        store.await("writes may continue", () -> !store.keeper.isCopying(extent.id()));
        assertThat(store.extent(extent.id())).isEqualTo(extent);

        store.disks.extraDelayMs = 0;
        store.delayedUntilNs = 0;
        if (outage == Outage.STOPPED) {
            store.restart(store.table);
        }
        store.connect();
        store.await("it is repeated", () -> !cluster.changes.isEmpty());
        cluster.awaitConsistent();
    }

    private void stop() {
        store.protocol.stop(ResultCode.FENCED, Reason.NONE);
    }

    @Test
    void shouldNotChangeTheTableOnceStopped() {
        final int chunk = extent.currentChunks().getFirst();
        stop();
        store.disks.of(chunk).fastFiles.clear();
        store.runFor(2 * Store.COMPARE_MS);

        assertThatThrownBy(() -> store.keeper.markStale(extent.id(), chunk, store.nowNs()))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> store.delete(extent.id())).hasMessageContaining("stopped permanently");
        assertThat(store.table.extents()).containsExactly(extent);
    }

    @Test
    void shouldEndALeaseQueryThatIsAnsweredWhileClosing() {
        final CompletableFuture<List<Chunk>> owners =
                store.keeper.leaseOwners(store.protocol, extent.id(), store.nowNs());

        closeWithReplyInFlight(LeaseOwnerReplyDecoder.TEMPLATE_ID);

        assertThat(owners).isDone();
    }

    @Test
    void shouldNotSaveAGrantThatArrivesWhileClosing() {
        final CompletableFuture<Extent> allocation = store.allocate(FAST);

        closeWithReplyInFlight(ReserveForAllocationReplyDecoder.TEMPLATE_ID);

        assertThat(allocation).isCompletedExceptionally();
        assertThat(store.table.extents()).containsExactly(extent);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCompleteAnAllocationThatWasSavedBeforeClosing(final boolean isStoppedFirst) {
        final List<CompletableFuture<Extent>> allocations =
                Stream.generate(() -> store.allocate(FAST)).limit(8).toList();
        final CompletableFuture<Void> closed = allocations.getFirst().thenRun(() -> {
            if (isStoppedFirst) {
                stop();
            }
            store.keeper.close();
        });

        store.await("it is closed", closed::isDone);

        assertThat(store.table.extents())
                .hasSizeGreaterThan(2)
                .filteredOn(each -> each.id() != extent.id())
                .containsExactlyInAnyOrderElementsOf(allocations.stream()
                        .filter(each -> !each.isCompletedExceptionally())
                        .map(CompletableFuture::resultNow)
                        .toList());
    }

    /** Takes the steps of {@link ExtentKeeper#close} when a reply arrives, and never polls the keeper again. */
    private void closeWithReplyInFlight(final int templateId) {
        store.tap = new Store.Tap() {
            @Override
            public void beforeClient(final UnsafeBuffer frame) {
                if (new MessageHeaderDecoder().wrap(frame, 0).templateId() == templateId) {
                    store.keeper.releaseStock();
                    store.protocol.onFrame(frame, 0, frame.capacity(), store.nowNs());
                    store.keeper.close();
                    throw new IllegalStateException("closed");
                }
            }
        };
        assertThatThrownBy(() -> store.runFor(1_000)).hasMessage("closed");
    }
}
