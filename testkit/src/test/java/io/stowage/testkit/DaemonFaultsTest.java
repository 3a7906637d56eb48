package io.stowage.testkit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.SessionContext;
import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.Replicas;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.SegmentTransport;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.store.FileStorage;
import io.stowage.testkit.FlawedStorage.Flaw;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs a store on {@link Replicas} with {@link FileStorage}, and then with storages that break one rule each. */
@Tag("slow")
class DaemonFaultsTest extends StoreContract<ExtentKeeper> {
    private final Set<SegmentRequest> reads = Collections.newSetFromMap(new IdentityHashMap<>());
    private Provision provision = Provision.THICK;
    private @Nullable Flaw flaw;
    private int repeatedReads;
    private int damagedReads;
    private long lastId;

    @Override
    protected ExtentKeeper open() throws IOException {
        final SessionContext session = stowage().session();
        final SegmentTransport transport = stowage()
                .transport(directory ->
                        SegmentServer.open(directory, session.senderId(), Map.of(Tier.CAPACITY, storage(directory))));
        final SampleTable table = new SampleTable(stowage().directory(), Mistake.NONE, ExtentPolicy.of(kind()));
        final ExtentKeeper keeper =
                ExtentKeeper.connect(new ExtentKeeper.Context(session, table, new Replicas.Context(transport)));
        stowage().onTick(keeper::poll);
        return keeper;
    }

    private SegmentStorage storage(final Path directory) throws IOException {
        return flaw != null ? new FlawedStorage(directory, flaw) : new Counting(FileStorage.open(directory));
    }

    private ExtentKind kind() {
        return ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, provision, Priority.NORMAL), FlawedStorage.SIZE, 3);
    }

    @Override
    protected long create(final ExtentKeeper keeper) {
        return stowage().await(keeper.allocate(++lastId, kind())).id();
    }

    @Override
    protected void write(final ExtentKeeper keeper, final long id, final int offset, final byte[] data) {
        stowage().await(startWrite(keeper, id, offset, data));
    }

    @Override
    protected byte[] read(final ExtentKeeper keeper, final long id) {
        return stowage().await(startRead(keeper, id));
    }

    @Override
    protected CompletableFuture<?> startWrite(
            final ExtentKeeper keeper, final long id, final int offset, final byte[] data) {
        return keeper.replicas().write(id, offset, data);
    }

    @Override
    protected CompletableFuture<byte[]> startRead(final ExtentKeeper keeper, final long id) {
        return keeper.replicas().read(id, 0, FlawedStorage.SIZE);
    }

    @Override
    protected void delete(final ExtentKeeper keeper, final long id) {
        stowage().await(keeper.deleteAsync(id));
    }

    @Test
    void shouldRepeatRequestsAndDamageAReplicaOfAThinStore() {
        provision = Provision.THIN;

        run(4);

        assertThat(repeatedReads).isPositive();
        assertThat(damagedReads)
                .as("two in the storage's trial, and more in the store")
                .isGreaterThan(2);
    }

    @Test
    void shouldTearWritesInEitherOrderOnlyOnDisksBehindTheTransport() throws IOException {
        try (TestStowage cluster = new TestStowage()) {
            cluster.cluster().transport.beginFaults(new SplittableRandom(1));
            final SegmentRequest fence = new SegmentRequest(
                    SegmentRequest.Operation.FENCE, 1, 1, Tier.CAPACITY, 0, FencingToken.NONE, 0, 0, 0, 0, new byte[0]);
            cluster.await(cluster.transport(
                            directory -> SegmentServer.open(directory, 1, Map.of(Tier.CAPACITY, storage(directory))))
                    .send(cluster.disk(1).asHealthyChunk(), fence));

            assertThat(contentsAfterPowerCuts(cluster, 1)).containsOnly("old old", "new old", "old new", "new new");
            assertThat(contentsAfterPowerCuts(cluster, 2)).containsOnly("old old");
        }
    }

    /** Overwrites two sectors without a flush. */
    private static List<String> contentsAfterPowerCuts(final TestStowage cluster, final int chunk) throws IOException {
        final Path file = cluster.disk(chunk).directory().resolve("file");
        final List<String> contents = new ArrayList<>();
        for (int cuts = 0; cuts < 20; cuts++) {
            Files.writeString(file, "old" + " ".repeat(512) + "old", CREATE, WRITE, SYNC);
            Files.writeString(file, "new" + " ".repeat(512) + "new", WRITE);
            cluster.cutPower(() -> {});
            contents.add(Files.readString(file).replaceAll(" +", " "));
        }
        return contents;
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameTheRuleThatAStorageBreaks(final Flaw planted) {
        flaw = planted;

        assertThatThrownBy(() -> run(1)).hasMessageStartingWith("Rule " + planted.rule + " is broken");
    }

    @Test
    @Tag("long")
    void shouldAcceptFileStorageWithManySeeds() {
        LongStream.range(5, 45).forEach(this::run);
    }

    /** Shows which faults have reached a storage. */
    private final class Counting implements SegmentStorage {
        private final SegmentStorage files;

        Counting(final SegmentStorage files) {
            this.files = files;
        }

        @Override
        public byte[] read(final SegmentRequest request) throws IOException {
            repeatedReads += reads.add(request) ? 0 : 1;
            try {
                return files.read(request);
            } catch (final DamagedRangeException damaged) {
                damagedReads++;
                throw damaged;
            }
        }

        @Override
        public long generation(final SegmentRequest request) throws IOException {
            return files.generation(request);
        }

        @Override
        public void write(final SegmentRequest request) throws IOException {
            files.write(request);
        }

        @Override
        public void create(final SegmentRequest request) throws IOException {
            files.create(request);
        }

        @Override
        public void delete(final SegmentRequest request) throws IOException {
            files.delete(request);
        }

        @Override
        public List<StoredSegment> list() throws IOException {
            return files.list();
        }
    }
}
