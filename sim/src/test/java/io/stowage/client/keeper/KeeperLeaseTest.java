package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.StowageException;
import io.stowage.sim.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the keeper forwards lease hints and lease owner rankings to the application. */
class KeeperLeaseTest {
    private final List<String> hints = new ArrayList<>();
    private final PolicyCluster cluster = new PolicyCluster(
            1, settings -> settings.leaseHintListener = (chunk, mayOwn) -> hints.add(chunk + " " + mayOwn));
    private final Store store = cluster.store;

    @BeforeEach
    void addNodes() {
        cluster.addNodes(3, 200, 50);
        store.runFor(1_000);
        hints.clear();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private CompletableFuture<List<Chunk>> queryOwners(final long id) {
        final CompletableFuture<List<Chunk>> owners = store.keeper.leaseOwners(store.protocol, id, store.nowNs());
        store.await("it is answered", owners::isDone);
        return owners;
    }

    private void maintenance(final int node, final boolean on) {
        store.server.require(store.server.maintenance(store.operator, node, on));
        store.runFor(3_000);
    }

    @Test
    void shouldPassOnEachHintOnce() {
        maintenance(2, true);
        maintenance(2, false);

        assertThat(hints).containsExactly("2 false", "2 true");
    }

    @Test
    void shouldPassOnHintsThatItMissedWithoutASession() {
        maintenance(1, true);
        store.disconnect();
        maintenance(1, false);
        maintenance(2, true);

        store.connect();
        store.runFor(3_000);

        assertThat(hints).containsExactly("1 false", "1 true", "2 false");
    }

    @Test
    void shouldRankTheAttachedNodeFirstUnlessItIsBeingRemoved() {
        final long id =
                cluster.fill(1, ExtentPolicy.of(Store.REPLICAS).attachedTo(1)).getFirst();
        cluster.setPolicy(List.of(id), ExtentPolicy.of(Store.REPLICAS).attachedTo(3));
        assertThat(queryOwners(id).join()).extracting(Chunk::id).hasSize(3).startsWith(3);

        store.server.require(store.server.removeChunk(store.operator, 3));

        assertThat(queryOwners(id).join().getFirst().id()).isNotEqualTo(3);
    }

    @Test
    void shouldAnswerForAnUnknownExtentAndWithoutAServer() {
        final long id = cluster.fill(1, ExtentPolicy.of(Store.REPLICAS)).getFirst();
        assertThat(queryOwners(id + 1).join()).isEmpty();

        store.delayedUntilNs = Long.MAX_VALUE;
        assertThat(queryOwners(id).exceptionNow()).isInstanceOf(StowageException.class);
        store.disconnect();
        assertThat(queryOwners(id).exceptionNow()).isInstanceOf(StowageException.class);
    }

    @Test
    void shouldNotSinkThroughAChunkThatShouldOwnNoLeases() {
        final List<Long> ids = cluster.fill(6, ExtentPolicy.of(PolicyCluster.FAST));
        store.server.require(store.server.isolate(store.operator, 1, true));
        store.restart(store.table.asOnDisk());
        final ExtentKind pair = ExtentKind.replicas(Store.THICK, Store.MIB, 2);

        cluster.setPolicy(ids, ExtentPolicy.of(pair));
        cluster.awaitKind(ids, pair);

        assertThat(cluster.disks.conversions)
                .noneMatch(each -> each.sources().getFirst().id() == 1);
    }
}
