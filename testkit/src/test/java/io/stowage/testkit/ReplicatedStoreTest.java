package io.stowage.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.testkit.ReplicatedStore.Mutation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs a correct store with overlapping calls, and then breaks the rules of its data path one at a time. */
@Tag("slow")
class ReplicatedStoreTest extends StoreContract<ReplicatedStore> {
    private Mutation mutation = Mutation.NONE;

    @Override
    protected ReplicatedStore open() throws IOException {
        final ReplicatedStore store = new ReplicatedStore(stowage(), mutation);
        stowage().onTick(store::poll);
        return store;
    }

    @Override
    protected long create(final ReplicatedStore store) {
        return stowage().await(store.create()).id();
    }

    @Override
    protected void write(final ReplicatedStore store, final long id, final int offset, final byte[] data) {
        stowage().await(store.write(id, offset, data));
    }

    @Override
    protected byte[] read(final ReplicatedStore store, final long id) {
        return stowage().await(store.read(id));
    }

    @Override
    protected CompletableFuture<?> startWrite(
            final ReplicatedStore store, final long id, final int offset, final byte[] data) {
        return store.write(id, offset, data);
    }

    @Override
    protected CompletableFuture<byte[]> startRead(final ReplicatedStore store, final long id) {
        return store.read(id);
    }

    @Override
    protected byte[] readSegments(final ReplicatedStore store, final Extent extent, final List<Chunk> chunks)
            throws IOException {
        return store.disks.read(chunks, extent, 0, SampleDisks.SIZE);
    }

    @Override
    protected void delete(final ReplicatedStore store, final long id) {
        stowage().await(store.keeper.deleteAsync(id));
    }

    private static Rule ruleOf(final Mutation planted) {
        return switch (planted) {
            case NONE -> throw new IllegalArgumentException();
            case WRITE_NOT_DECLARED -> Rule.WRITE_DURING_COPY;
            case FAILED_WRITE_NOT_CLOSED -> Rule.CLOSE_WRITE;
            case CHUNKS_REMEMBERED -> Rule.CURRENT_SEGMENTS;
            case MISS_NOT_MARKED, MARK_NOT_AWAITED -> Rule.MARK_STALE;
            case REFUSED_MARK_IGNORED -> Rule.REFUSED_MARK;
            case UNSTORED_WRITE_ACKNOWLEDGED -> Rule.WRITE_STORED;
            case FIRST_GENERATION_NOT_AWAITED, LATER_GENERATIONS_NOT_RECORDED -> Rule.RECORD_GENERATION;
            case GENERATION_FROM_EXTENT, COUNTER_RESTARTS_FROM_TABLE -> Rule.RISING_GENERATION;
            case ID_REUSED -> Rule.UNIQUE_ID;
            case WRITE_NOT_FLUSHED -> Rule.DURABLE_DATA;
            case OUTDATED_SEGMENT_READ, OUTDATED_SEGMENT_WRITTEN -> Rule.CHECK_GENERATION;
            case STALE_SEGMENT_READ, OVERTAKEN_READ_CACHED -> Rule.READ_LATEST;
            case WRITES_OVERLAP_WITH_ONE_TOKEN, WRITES_OVERTAKE, NEXT_WRITE_BEFORE_COMMIT -> Rule.WRITE_ORDER;
            case TIMEOUT_WITHOUT_FENCING -> Rule.LATE_REQUEST;
            case FENCING_NOT_WAIVED -> Rule.SAFEGUARDS;
            case WRITE_WITHOUT_TOKEN -> Rule.FENCING;
            case REJECTED_READ_MARKED, REJECTED_WRITE_MARKED -> Rule.REJECTED_REQUEST;
            case UNWRITTEN_READ_UNCHECKED -> Rule.UNWRITTEN_READ;
        };
    }

    @Tag("sized")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldNameTheBrokenRule(final Mutation planted) {
        mutation = planted;

        LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 10 : 1)
                .forEach(seed -> assertThatThrownBy(() -> run(seed), "seed " + seed)
                        .hasMessageStartingWith("Rule " + ruleOf(planted) + " is broken"));
    }

    @Test
    void shouldHaveAMutantForEachCheckThatTheManualNames() throws IOException {
        final String page = Files.readString(Path.of("../docs/coding/own-data-path.md"));
        final List<Rule> named = Pattern.compile("`([A-Z_]+)`(?=[^|\\n]*\\|\\n)")
                .matcher(page)
                .results()
                .map(name -> Rule.valueOf(name.group(1)))
                .toList();

        assertThat(named)
                .hasSameElementsAs(EnumSet.complementOf(EnumSet.of(Mutation.NONE)).stream()
                        .map(ReplicatedStoreTest::ruleOf)
                        .toList());
    }

    @Test
    @Tag("long")
    void shouldAcceptACorrectStoreWithManySeeds() {
        LongStream.range(5, 45).forEach(this::run);
    }
}
