package io.stowage.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisksContractTest extends TieredDisksContract<SampleDisks> {
    private Mistake mistake = Mistake.NONE;
    private @Nullable Executor threads;

    @Override
    protected SampleDisks open() {
        final SampleDisks disks =
                new SampleDisks(stowage(), threads == null ? stowage().executor() : threads, mistake);
        disks.isAtomic = mistake == Mistake.NONE;
        return disks;
    }

    @Override
    protected ExtentKind kind() {
        return SampleDisks.CODED;
    }

    @Override
    protected void writeSegment(final SampleDisks disks, final Extent extent, final Chunk chunk, final byte[] data)
            throws IOException {
        disks.write(chunk.id(), extent, 0, data, true);
    }

    @Override
    protected byte[] readSegments(final SampleDisks disks, final Extent extent, final List<Chunk> chunks)
            throws IOException {
        return disks.read(chunks, extent, 0, SampleDisks.SIZE);
    }

    @ParameterizedTest
    @CsvSource({
        "OFFLINE_DISK_LISTED_AS_EMPTY, lists,    LIST_SEGMENTS",
        "GENERATION_NOT_COPIED,        rebuilds, COPY_GENERATION",
        "GENERATION_TOO_HIGH,          moves,    COPY_GENERATION",
        "SOURCE_GENERATION_IGNORED,    outdated, COPY_GENERATION",
        "SOURCE_GENERATION_IGNORED,    missing,  COPY_GENERATION",
        "COPY_NOT_FLUSHED,             stale,    COPY_CONTENT",
        "REPLACEMENT_NOT_ATOMIC,       atomic,   ATOMIC_REPLACE",
        "COPY_NOT_FENCED,              sinks,    FENCING",
        "DELETION_NOT_FENCED,          fencing,  FENCING",
        "EPOCH_NOT_STORED,             fencing,  FENCING",
        "SHARD_INDEX_WRONG,            sinks,    SHARD_INDEX",
        "BOTH_TIERS_DELETED,           keeps,    DELETE_SEGMENT",
        "CONVERSION_DELETES_SOURCE,    sinks,    COPY_CONTENT"
    })
    void shouldNameTheRuleAndTheSeed(final Mistake planted, final String test, final Rule rule) {
        mistake = planted;

        assertThatThrownBy(named(test)::execute)
                .hasMessageStartingWith("Rule " + rule)
                .hasMessageEndingWith("-Dtests.stowage.seed=" + Seeds.first());
    }

    @Test
    void shouldWaitForDisksWithTheirOwnThreads() throws Throwable {
        threads = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);

        named("sinks").execute();
    }

    private Executable named(final String word) {
        return tieredDisksContract()
                .filter(test -> test.getDisplayName().contains(word))
                .findFirst()
                .orElseThrow()
                .getExecutable();
    }
}
