package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.SpaceCommandSender.Item;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that results cached for the duration of one command stay correct for each item, even after earlier items were
 * granted.
 */
class RefusedItemsTest {
    private static final int EM = 1;
    private static final int CHUNKS = 40;

    private final EngineFixture fixture = new EngineFixture();
    private final SpaceCommandSender commands = new SpaceCommandSender(fixture);

    /** An item's result, the numbers of chunks that passed the space and spread filters, and the granted chunks. */
    private record ItemReply(ResultCode result, long space, long spread, List<Integer> chunks) {}

    @BeforeEach
    void addSmallChunksAndThreeLargerOnes() {
        fixture.setConfig(ConfigKey.REBUILD_HEADROOM, 0);
        fixture.setConfig(ConfigKey.HEADROOM_NEW_PPM, 0);
        for (int i = 1; i <= CHUNKS; i++) {
            fixture.healthyChunk(i, i % 13 == 0 ? 4 * EXTENT : EXTENT);
        }
        fixture.connectEm(EM, 1);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldAccountForEarlierItemsOfTheCommand() {
        final List<ItemReply> replies = reserve(
                item(4, 2 * EXTENT),
                item(3, 2 * EXTENT),
                item(4, 2 * EXTENT),
                item(1, 3 * EXTENT),
                item(3, 2 * EXTENT),
                item(1, 2 * EXTENT),
                item(38, EXTENT),
                item(1, EXTENT));

        assertThat(replies.get(0)).isEqualTo(new ItemReply(ResultCode.NO_SPACE, 3, 0, List.of()));
        assertThat(replies.get(1).result()).isEqualTo(ResultCode.OK);
        assertThat(replies.get(1).chunks()).containsExactlyInAnyOrder(13, 26, 39);
        assertThat(replies.get(2)).isEqualTo(new ItemReply(ResultCode.NO_SPACE, 3, 0, List.of()));
        assertThat(replies.get(3)).isEqualTo(new ItemReply(ResultCode.NO_SPACE, 0, 0, List.of()));
        assertThat(replies.get(4).chunks()).containsExactlyInAnyOrder(13, 26, 39);
        assertThat(replies.get(5)).isEqualTo(new ItemReply(ResultCode.NO_SPACE, 0, 0, List.of()));
        assertThat(replies.get(6)).isEqualTo(new ItemReply(ResultCode.MALFORMED, 0, 0, List.of()));
        assertThat(replies.get(7).result()).isEqualTo(ResultCode.OK);
    }

    /** Segments larger than the default extent size must be able to fill the few chunks that can hold them. */
    @Test
    void shouldFindTheLastChunkForASegmentLargerThanAnExtent() {
        final Item six = item(1, 2 * EXTENT);
        six.extents = 6;
        final Item another = item(1, 2 * EXTENT);

        final List<ItemReply> replies = reserve(six, another);

        assertThat(replies.get(0).chunks()).containsExactlyInAnyOrder(13, 13, 26, 26, 39, 39);
        assertThat(replies.get(1)).isEqualTo(new ItemReply(ResultCode.NO_SPACE, 0, 0, List.of()));
    }

    @Test
    void shouldNotReuseCachedResultsInTheNextCommand() {
        assertThat(reserve(item(4, 2 * EXTENT)).getFirst().space()).isEqualTo(3);
        fixture.keepAlive(1, 1, -1, 4 * GIB, 0);

        assertThat(reserve(item(5, 2 * EXTENT)).getFirst().space()).isEqualTo(4);
        assertThat(reserve(item(4, 2 * EXTENT)).getFirst().result()).isEqualTo(ResultCode.OK);
    }

    private static Item item(final int replicas, final long bytes) {
        final Item item = new Item(0);
        item.replicas = replicas;
        item.bytes = bytes;
        return item;
    }

    private List<ItemReply> reserve(final Item... items) {
        commands.reserve(EM, 1, 1, items);
        final List<ItemReply> replies = new ArrayList<>();
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder item : new ReserveForAllocationReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .items()) {
            final long space = item.funnel().space();
            final long spread = item.funnel().spread();
            final ResultCode result = item.result();
            final List<Integer> chunks = new ArrayList<>();
            item.chunks().forEach(each -> chunks.add((int) each.chunk()));
            replies.add(new ItemReply(result, space, spread, List.copyOf(chunks)));
        }
        return replies;
    }
}
