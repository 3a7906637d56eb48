package io.stowage.testkit.replicas;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.SegmentRequest.Operation;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests reads and rebuilds of replicas that have damaged blocks. */
class ReplicaDamageTest extends ReplicaFixture {
    private static final String TEXT = IntStream.range(0, SIZE / BLOCK_BYTES)
            .mapToObj(block -> Character.toString('a' + block).repeat(BLOCK_BYTES))
            .reduce("", String::concat);

    private void damage(final long id, final int replica, final int block) {
        final MemoryStorage.Stored stored = segment(id, chunks(id).get(replica));
        stored.data[block * BLOCK_BYTES + 7] ^= 1;
        stored.damagedBlocks.set(block);
    }

    private boolean isIntact(final long id) {
        return chunks(id).stream()
                .allMatch(chunk -> segment(id, chunk).damagedBlocks.isEmpty());
    }

    @Test
    void shouldReadAnotherReplicaAndHealTheWholeBlock() {
        final long id = written(TEXT);
        final List<Integer> before = chunks(id);
        damage(id, 1, 2);

        assertThat(IntStream.range(0, 3).mapToObj(_ -> read(id, 2 * BLOCK_BYTES + 6, 3)))
                .containsOnly("ccc");

        stowage.await("the block is healed", () -> isIntact(id));
        assertThat(chunks(id)).isEqualTo(before);
        assertReplicas(id, TEXT);
        assertThat(stowage.errors())
                .anyMatch(error -> error.toString().contains("chunk " + before.get(1) + " has a damaged block"));
    }

    @Test
    void shouldPutARangeTogetherIfEachReplicaHasAnotherBadBlock() {
        final long id = written(TEXT);
        IntStream.range(0, 3).forEach(replica -> damage(id, replica, 4 + replica));

        assertThat(read(id, 1, SIZE - 2)).isEqualTo(TEXT.substring(1, SIZE - 1));

        assertThat(isIntact(id)).isTrue();
        assertReplicas(id, TEXT);
    }

    @Test
    void shouldRebuildFromReplicasThatEachHaveABadBlock() {
        final long id = written(TEXT);
        final int lost = chunks(id).getFirst();
        damage(id, 1, 3);
        damage(id, 2, 9);

        stowage.disk(lost).lose();
        stowage.await("it is rebuilt", () -> extent(id).indexOf(lost) < 0);

        assertThat(IntStream.range(0, 3).mapToObj(_ -> read(id, 0, SIZE))).containsOnly(TEXT);
        stowage.await("all blocks are healed", () -> isIntact(id));
        assertReplicas(id, TEXT);
    }

    @Test
    void shouldFailOnlyTheBlockThatIsDamagedEverywhereUntilItIsOverwritten() {
        final long id = written(TEXT);
        IntStream.range(0, 3).forEach(replica -> damage(id, replica, 1));

        assertThat(failureOf(replicas.read(id, 0, SIZE)))
                .isInstanceOf(DamagedRangeException.class)
                .hasMessageContaining("4096 bytes at offset 4096");
        assertThat(read(id, 2 * BLOCK_BYTES, 1)).isEqualTo("c");

        stowage.await(write(id, BLOCK_BYTES, "b".repeat(BLOCK_BYTES)));
        assertThat(read(id, 0, SIZE)).isEqualTo(TEXT);
    }

    @Test
    void shouldDrainADiskAlthoughBlocksAreDamagedEverywhere() {
        final long id = written(TEXT);
        final int drained = chunks(id).getFirst();
        IntStream.range(0, 3).forEach(replica -> damage(id, replica, 1));

        stowage.disk(drained).drain();
        stowage.await("it is moved", () -> extent(id).indexOf(drained) < 0);

        assertOnlyBlockOneIsLost(id);
    }

    @Test
    void shouldGiveUpABlockOnlyWhenTheLostDisksAreRemoved() {
        final long id = written(TEXT);
        final List<Integer> lost = chunks(id).subList(1, 3);
        damage(id, 0, 1);
        lost.forEach(chunk -> stowage.disk(chunk).lose());
        advance(120);
        assertThat(chunks(id)).containsAll(lost);
        assertThat(stowage.errors())
                .anyMatch(error -> error.toString().contains("will not return with them, remove it"));

        lost.forEach(chunk -> stowage.disk(chunk).drain());
        stowage.await(
                "it is rebuilt",
                () -> Collections.disjoint(chunks(id), lost) && chunks(id).size() == 3);

        assertOnlyBlockOneIsLost(id);
    }

    private void assertOnlyBlockOneIsLost(final long id) {
        assertThat(chunks(id))
                .allSatisfy(chunk ->
                        assertThat(segment(id, chunk).damagedBlocks.stream()).containsExactly(1));
        assertThat(failureOf(replicas.read(id, BLOCK_BYTES, 1))).isInstanceOf(DamagedRangeException.class);
        stowage.await(write(id, BLOCK_BYTES, "b".repeat(BLOCK_BYTES)));
        assertReplicas(id, TEXT);
    }

    @Test
    void shouldReplaceAReplicaThatKeepsFailingReadsButNotAfterAShortOutage() {
        final long id = written(TEXT);
        final int failing = chunks(id).getFirst();
        final MemoryStorage.Stored unreadable = segment(id, failing);
        network.refuses = request -> request.chunk() == failing && request.operation() == Operation.READ;

        for (int second = 0;
                second < 180 && extent(id).indexOf(failing) >= 0 && unreadable.equals(segment(id, failing));
                second++) {
            assertThat(read(id, 0, 1)).isEqualTo("a");
            assertThat(second >= 55 || chunks(id).size() == 3).isTrue();
            advance(1);
        }

        assertThat(chunks(id)).map(chunk -> segment(id, chunk)).doesNotContain(unreadable);
        awaitRepair(id);
        assertReplicas(id, TEXT);
    }

    private long writtenWithoutChecksums() {
        final long id = written(TEXT);
        chunks(id).forEach(chunk -> segment(id, chunk).unverifiedBlocks.set(0, SIZE / BLOCK_BYTES));
        return id;
    }

    private void corruptUnnoticed(final long id, final int replica, final int block) {
        segment(id, chunks(id).get(replica)).data[block * BLOCK_BYTES] ^= (byte) (1 << replica);
    }

    private boolean isVerified(final long id) {
        return chunks(id).stream()
                .allMatch(chunk -> segment(id, chunk).unverifiedBlocks.isEmpty());
    }

    @Test
    void shouldLetTheMajorityDecideEachBlockWithoutATrustedChecksum() {
        final long id = writtenWithoutChecksums();
        IntStream.range(0, 3).forEach(replica -> corruptUnnoticed(id, replica, 2 * replica));

        assertThat(read(id, 0, SIZE)).isEqualTo(TEXT);

        assertThat(isVerified(id)).isTrue();
        assertReplicas(id, TEXT);
    }

    @Test
    void shouldFailABlockOnWhichNoTwoReplicasAgree() {
        final long id = writtenWithoutChecksums();
        corruptUnnoticed(id, 0, 1);
        corruptUnnoticed(id, 1, 1);

        assertThat(failureOf(replicas.read(id, BLOCK_BYTES, 1)))
                .isInstanceOf(DamagedRangeException.class)
                .hasMessageContaining("as the others have them");
        assertThat(read(id, 0, 1)).isEqualTo("a");
    }

    @Test
    void shouldNotTrustTheOnlyReplicaWithinReach() {
        final long id = writtenWithoutChecksums();
        final int reachable = chunks(id).getFirst();
        network.refuses = request -> request.chunk() != reachable && request.operation() == Operation.READ;

        assertThat(read(id, 0, 1)).isEqualTo("a");

        assertThat(segment(id, reachable).unverifiedBlocks.get(0)).isTrue();
    }

    @Test
    void shouldHealAndReportWhatNobodyReads() {
        final long damaged = written(TEXT);
        final long old = writtenWithoutChecksums();
        final int failing = chunks(damaged).getLast();
        damage(damaged, 2, 15);

        advance(70);

        assertThat(isIntact(damaged)).isTrue();
        assertThat(isVerified(old)).isTrue();
        assertReplicas(damaged, TEXT);
        assertThat(stowage.errors())
                .singleElement()
                .matches(error -> error.toString().contains("chunk " + failing + " has a damaged block"));
    }

    @Test
    void shouldScrubEachReplicaOnceAndCarryNoData() {
        final long id = written(TEXT);
        network.holds = request -> request.operation() == Operation.VERIFY;

        advance(62);

        assertThat(network.held).map(held -> held.request().chunk()).containsExactlyInAnyOrderElementsOf(chunks(id));
        assertThat(List.copyOf(network.held))
                .allSatisfy(held ->
                        assertThat(stowage.await(network.deliver(held)).data()).isEmpty());
        network.held.clear();
        advance(120);
        assertThat(network.held).isEmpty();
    }

    @Test
    void shouldNotUndoAWriteWithALateRepair() {
        final long id = written(TEXT);
        damage(id, 0, 0);
        network.holds = request ->
                request.operation() == Operation.WRITE && request.generation() == request.expectedGeneration();
        IntStream.range(0, 3).forEach(_ -> read(id, 0, 1));
        stowage.await("the repair is sent", () -> !network.held.isEmpty());

        stowage.await(write(id, 0, "x".repeat(BLOCK_BYTES)));
        stowage.await(network.deliver(network.held.getFirst()));

        assertReplicas(id, "x".repeat(BLOCK_BYTES) + TEXT.substring(BLOCK_BYTES));
    }
}
