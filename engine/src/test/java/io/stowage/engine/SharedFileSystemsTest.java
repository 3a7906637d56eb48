package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.FeatureLevel;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests that the free space of a file system counts once, and that no new chunk is on tmpfs. */
class SharedFileSystemsTest {
    private static final long DISK = 7;
    private static final int EM = 1;

    @AutoClose
    private EngineFixture stowage = new EngineFixture();

    @Test
    void shouldGrantTheSpaceOfAFileSystemOnce() {
        final int first = chunk(1);
        final int second = chunk(2);
        stowage.connectEm(EM, 1);

        // Nothing is written, so both keep offering all the space.
        long grantedBytes = 0;
        do {
            offer(first, 8 * GIB, DISK, 8 * GIB, 0, 1);
            offer(second, 8 * GIB, DISK, 8 * GIB, 0, 2);
            grantedBytes += EXTENT;
        } while (stowage.reserve(EM, 1, Provision.THICK, 1, 1) == ResultCode.OK);

        assertThat(grantedBytes).isBetween(6 * GIB, 8 * GIB);
    }

    @Test
    void shouldDivideTheSpaceAsSoonAsTheSecondChunkOffersIt() {
        final int first = chunk(1);
        final int second = chunk(2);
        final int elsewhere = chunk(3);
        offer(first, 12 * GIB, DISK, 8 * GIB, 4 * GIB, 1);
        offer(elsewhere, 8 * GIB, DISK + 1, 8 * GIB, 0, 3);
        assertThat(capacity(first)).isEqualTo(12 * GIB);

        offer(second, 8 * GIB, DISK, 8 * GIB, 0, 2);

        assertThat(capacity(first)).as("its files and half of the rest").isEqualTo(8 * GIB);
        assertThat(capacity(second)).isEqualTo(4 * GIB);
        assertThat(capacity(elsewhere)).isEqualTo(8 * GIB);
    }

    @Test
    void shouldLeaveEachChunkWhatItHasBeenGranted() {
        final int first = chunk(1);
        offer(first, 8 * GIB, DISK, 8 * GIB, 0, 1);
        stowage.connectEm(EM, 1);
        stowage.report(EM, 1, new Row(first, Provision.THICK, 24, 6 * GIB));
        final int second = chunk(2);

        offer(second, 8 * GIB, DISK, 8 * GIB, 0, 2);

        assertThat(capacity(first)).isGreaterThan(6 * GIB);
        assertThat(capacity(first) + capacity(second)).isBetween(8 * GIB - 2, 8 * GIB);
    }

    @Test
    void shouldShowChunksAsOverfullWhoseGrantsExceedTheSpace() {
        final int first = chunk(1);
        final int second = chunk(2);
        stowage.keepAlive(first, 1, -1, 8 * GIB, 0);
        stowage.keepAlive(second, 1, -1, 8 * GIB, 0);
        stowage.connectEm(EM, 1);
        stowage.report(
                EM, 1, new Row(first, Provision.THICK, 24, 6 * GIB), new Row(second, Provision.THICK, 24, 6 * GIB));

        offer(first, 8 * GIB, DISK, 8 * GIB, 0, 1);
        offer(second, 8 * GIB, DISK, 8 * GIB, 0, 2);

        assertThat(capacity(first)).isEqualTo(4 * GIB);
        assertThat(capacity(second)).isEqualTo(4 * GIB);
    }

    @Test
    void shouldKeepOffersThatFitOrThatOneDaemonHasDivided() {
        final int first = chunk(1);
        final int second = chunk(2);

        offer(first, 6 * GIB, DISK, 8 * GIB, 0, 0);
        offer(second, 2 * GIB, DISK, 8 * GIB, 0, 0);
        assertThat(capacity(first)).isEqualTo(6 * GIB);

        offer(first, 6 * GIB, DISK, 4 * GIB, 0, 9);
        offer(second, 2 * GIB, DISK, 4 * GIB, 0, 9);
        assertThat(capacity(first)).isEqualTo(6 * GIB);
    }

    @Test
    void shouldGiveTheSpaceBackWhenTheOtherChunkIsRemovedAlsoAfterARestart() {
        final int first = chunk(1);
        final int second = chunk(2);
        offer(first, 8 * GIB, DISK, 8 * GIB, 0, 1);
        offer(second, 8 * GIB, DISK, 8 * GIB, 0, 2);
        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        final MutableInteger size = new MutableInteger();
        stowage.engine.snapshot(
                (bytes, offset, length) -> snapshot.putBytes(size.getAndAdd(length), bytes, offset, length));
        stowage.close();
        stowage = new EngineFixture();
        stowage.local.load(new UnsafeBuffer(snapshot, 0, size.get()));

        offer(first, 8 * GIB, DISK, 8 * GIB, 0, 1);
        assertThat(capacity(first)).isEqualTo(4 * GIB);

        stowage.local.require(stowage.local.removeChunk(stowage.operator(), second));
        stowage.local.require(stowage.local.completeRemoval(stowage.operator(), second, true));
        offer(first, 8 * GIB, DISK, 8 * GIB, 0, 1);
        assertThat(capacity(first)).isEqualTo(8 * GIB);
        stowage.local.engine().verify();
    }

    @Test
    void shouldDivideNothingBelowLevel9() {
        stowage.close();
        stowage = new EngineFixture(FeatureLevel.V0_8);
        final int first = chunk(1);

        offer(first, 8 * GIB, DISK, 8 * GIB, 0, 1);
        offer(chunk(2), 8 * GIB, DISK, 8 * GIB, 0, 2);

        assertThat(capacity(first)).isEqualTo(8 * GIB);
        assertThat(offerMemory(chunk(3))).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRefuseANewChunkInMemoryAndKeepOneThatIsInService() {
        final int fresh = chunk(1);
        assertThat(offerMemory(fresh)).isEqualTo(ResultCode.CONFLICT);
        assertThat(stowage.local.reply(new CommandReplyDecoder()).header().reason())
                .isEqualTo(Reason.IN_MEMORY);
        assertThat(stowage.status().capacityBytes()).isZero();

        assertThat(offerMemory(stowage.healthyChunk(2, GIB))).isEqualTo(ResultCode.OK);
    }

    private int chunk(final int number) {
        stowage.registerNode("10.0.0." + number, "n" + number, "z", "r" + number);
        stowage.registerChunk("10.0.0." + number, 10_000);
        return stowage.chunk();
    }

    private void offer(
            final int chunk,
            final long totalBytes,
            final long fileSystem,
            final long availableBytes,
            final long writtenBytes,
            final int dividedBy) {
        final KeepAliveWriter alive = stowage.local.keepAlive(stowage.sender(Role.CHUNK, chunk, 1), -1);
        alive.fields()
                .fileSystem(fileSystem)
                .availableBytes(availableBytes)
                .writtenBytes(writtenBytes)
                .dividedBy(dividedBy);
        alive.tier(Tier.CAPACITY, totalBytes);
        stowage.local.require(stowage.local.submit(alive.encodedLength()));
    }

    private ResultCode offerMemory(final int chunk) {
        final KeepAliveWriter alive = stowage.local.keepAlive(stowage.sender(Role.CHUNK, chunk, 1), -1);
        alive.fields().inMemory(BooleanType.TRUE);
        alive.tier(Tier.CAPACITY, GIB);
        return stowage.local.submit(alive.encodedLength());
    }

    private long capacity(final int chunk) {
        return stowage.space(chunk).total();
    }
}
