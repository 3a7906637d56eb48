package io.stowage.system.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.system.fixture.MemberFleet;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that a keeper allocates from its prefetched placements while the cluster has no majority. The cluster has three
 * members with secrets and TLS.
 */
@Timeout(600)
@Tag("slow")
class PrefetchIT {
    private static final long MIB = 1 << 20;
    private static final ExtentKind KIND =
            ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), MIB, 3);

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

    @Test
    void shouldAllocateWithoutAMajorityAndBeCountedExactlyAfterwards(@TempDir final Path scratch) {
        try (ExtentManagerTrial cluster = new ExtentManagerTrial(scratch)) {
            final MemberFleet fleet = cluster.fleet();
            final String operator = fleet.root().resolve("clients/operator").toString();
            final StubStore store = new StubStore();
            final SessionContext session = new SessionContext()
                    .channel("tls:" + String.join(",", cluster.members()))
                    .tls(new TlsConnector(new TlsFiles(cluster.ca(), null, null)))
                    .secretsFile(cluster.secrets())
                    .senderId(7)
                    .incarnation(1);
            try (ExtentKeeper keeper = ExtentKeeper.asyncConnect(new ExtentKeeper.Context(session, store, store)
                            .withoutTableIdentity()
                            .prefetch(64, 1L << 30));
                    thread) {
                keeper.prefetch(ExtentPolicy.of(KIND));
                final var _ = thread.scheduleWithFixedDelay(keeper::poll, 0, 3, TimeUnit.MILLISECONDS);
                await(() -> total(cluster, "prefetched") == 192 * MIB);
                assertThat(fleet.command("em", "show", "7", "--dir", operator)).contains("PREFETCHED", "192");
                final JsonNode shown =
                        JsonMapper.shared().readTree(fleet.command("em", "show", "7", "--dir", operator, "--json"));
                assertThat(shown.get("prefetchedSegments").asLong()).isEqualTo(192);
                assertThat(shown.get("reportedBytes").asLong()).isZero();

                final int leader = fleet.awaitLeader();
                final int follower = (leader + 1) % MemberFleet.MEMBERS;
                fleet.process(leader).kill();
                fleet.process(follower).kill();
                await(() -> !call(keeper::isReady));
                IntStream.rangeClosed(1, 40)
                        .forEach(id -> assertThat(
                                        call(() -> keeper.allocate(id, KIND).isDone()))
                                .isTrue());
                fleet.start(leader);
                fleet.start(follower);

                await(() -> total(cluster, "thick") == 120 * MIB
                        && total(cluster, "prefetched") == 192 * MIB
                        && total(cluster, "allocated") == 312 * MIB);
                assertThat(call(keeper::prefetchStatus).dropped()).isZero();
            }
        }
    }

    private <T> T call(final Supplier<T> action) {
        return CompletableFuture.supplyAsync(action, thread).join();
    }

    private static long total(final ExtentManagerTrial cluster, final String term) {
        long bytes = 0;
        for (final JsonNode row :
                cluster.post(Role.OPERATOR, "{'command':'space'}").get("rows")) {
            bytes += row.get(term).asLong();
        }
        return bytes;
    }

    private static void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(150);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs).as("time is up").isNegative();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    /** An in-memory extent table, with stub disks that store no data. */
    private static final class StubStore implements ExtentTable, Disks {
        private final Map<Long, Extent> extents = new ConcurrentHashMap<>();

        @Override
        public Collection<Extent> extents() {
            return extents.values();
        }

        @Override
        public @Nullable Extent extent(final long id) {
            return extents.get(id);
        }

        @Override
        public void save(final Extent extent) {
            extents.put(extent.id(), extent);
        }

        @Override
        public void remove(final long id) {
            extents.remove(id);
        }

        @Override
        public boolean wasDeleted(final long id) {
            return false;
        }

        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            return CompletableFuture.completedFuture(0L);
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            return CompletableFuture.completedFuture(extent);
        }
    }
}
