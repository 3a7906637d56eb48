package io.stowage.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class StoreContractTest extends StoreContract<SampleStore> {
    private final List<SampleStore> opened = new ArrayList<>();
    private final List<Extent> history = new ArrayList<>();
    private Mistake mistake = Mistake.NONE;
    private boolean hasIdentity = true;
    private boolean isTableElsewhere;

    @Override
    protected SampleStore open() throws IOException {
        final Path elsewhere = stowage().cluster().drive.directory("elsewhere");
        final Path table = isTableElsewhere ? elsewhere : stowage().directory();
        final Path identity = mistake == Mistake.IDENTITY_APART_FROM_TABLE ? elsewhere : table;
        opened.add(new SampleStore(stowage(), table, hasIdentity ? identity : null, mistake, false));
        return opened.getLast();
    }

    @Override
    protected long create(final SampleStore store) {
        return store.create();
    }

    @Override
    protected void write(final SampleStore store, final long id, final int offset, final byte[] data)
            throws IOException {
        store.write(id, offset, data);
        history.add(store.extent(id));
    }

    @Override
    protected byte[] read(final SampleStore store, final long id) throws IOException {
        return store.read(id);
    }

    @Override
    protected byte[] readSegments(final SampleStore store, final Extent extent, final List<Chunk> chunks)
            throws IOException {
        return store.disks.read(chunks, extent, 0, SampleDisks.SIZE);
    }

    @Override
    protected void delete(final SampleStore store, final long id) throws IOException {
        store.keeper.delete(id);
    }

    @Tag("sized")
    @ParameterizedTest
    @CsvSource({
        "RENAME_NOT_FLUSHED,     DURABLE_SAVE",
        "FENCING_NOT_WAIVED,     SAFEGUARDS",
        "WRITE_NOT_FENCED,       FENCING",
        "ID_REUSED,              UNIQUE_ID",
        "MARK_STALE_MISSED,      MARK_STALE",
        "GENERATION_NOT_COPIED,  COPY_GENERATION",
        "GENERATION_TOO_HIGH,    COPY_GENERATION",
        "WRITE_LOST_DURING_COPY, WRITE_DURING_COPY",
        "WRITE_NOT_FLUSHED,      DURABLE_DATA",
        "STALE_SEGMENT_READ,     READ_LATEST",
        "ZEROS_NOT_COPIED,       COPY_CONTENT",
        "IDENTITY_APART_FROM_TABLE,   WRONG_TABLE",
        "UNSTORED_WRITE_ACKNOWLEDGED, WRITE_STORED",
        "FAILED_WRITE_NOT_CLOSED,     CLOSE_WRITE",
        "READ_IGNORES_GENERATION,     CHECK_GENERATION",
        "WRITE_IGNORES_GENERATION,    CHECK_GENERATION"
    })
    void shouldNameTheRuleAndTheSeed(final Mistake planted, final Rule rule) {
        mistake = planted;

        LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 10 : 1)
                .forEach(seed -> assertThatThrownBy(() -> run(seed), "seed " + seed)
                        .hasMessageStartingWith("Rule " + rule)
                        .hasMessageEndingWith("-Dtests.stowage.seed=" + seed));
    }

    @Test
    void shouldAcceptATableWithoutIdentity() {
        hasIdentity = false;

        run(1);
    }

    @Test
    void shouldAcceptATableOutsideItsDirectory() {
        isTableElsewhere = true;

        run(1);
    }

    @Test
    void shouldRepeatARunWithSinksAndPowerCuts() {
        run(2);
        final List<Extent> first = List.copyOf(history);
        assertThat(opened)
                .hasSizeGreaterThan(5)
                .anyMatch(store -> store.keeper.policyStatus().sunk() > 0)
                .anyMatch(store -> store.keeper.policyStatus().elevated() > 0);
        history.clear();

        run(2);

        assertThat(history).hasSizeGreaterThan(300).isEqualTo(first);
    }

    @Test
    @Tag("long")
    void shouldAcceptACorrectStoreWithManySeeds() {
        for (long seed = 5; seed < 45; seed++) {
            run(seed);
            // Each store refers to its whole cluster, and forty of those exceed the heap.
            opened.clear();
        }
    }
}
