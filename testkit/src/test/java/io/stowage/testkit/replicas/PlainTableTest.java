package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.testkit.replicas.StoreTable.Commits;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a table that records each write by saving its extent. */
class PlainTableTest extends ReplicaFixture {
    @Override
    StoreTable newTable() {
        return new StoreTable();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStoreEveryGenerationAndStaleMark(final boolean isTableAsync) {
        isAsync = isTableAsync;
        restart();
        final long id = written("a");
        final int down = chunks(id).getFirst();
        network.refuses = request -> request.chunk() == down;

        stowage.await(write(id, 1, "b"));

        assertThat(chunks(id)).doesNotContain(down);
        assertThat(table.onDisk(id)).isEqualTo(extent(id));
        assertReplicas(id, "ab");
    }

    @Test
    void shouldNotUndoAPendingChange() {
        final long id = written("a");
        final int damaged = chunks(id).getFirst();
        table.commits = Commits.HELD;
        final var mark = keeper.markStaleAsync(id, damaged);
        final var write = write(id, 1, "b");
        advance(1);
        network.holds = _ -> true;

        table.commits = Commits.STORED;
        stowage.await(write);

        assertThat(mark).isCompletedWithValue(true);
        assertThat(Objects.requireNonNull(table.onDisk(id)).currentChunks()).doesNotContain(damaged);
    }
}
