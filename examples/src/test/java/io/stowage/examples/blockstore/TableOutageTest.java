package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.Extent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which requests wait while the table stalls or fails. A request that waits with the lock held hangs the test. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TableOutageTest {
    private static final int DISKS = 3;
    private static final int MANAGER = 2;
    private static final int BYTES = 2 * Volume.EXTENT_BYTES;
    private static final byte[] DATA = Http.text("acknowledged data");

    private static LocalStore store;
    private static FaultyTable table;
    private static Volumes volumes;
    private static Volume written;

    @BeforeAll
    static void start(@TempDir final Path directory) throws IOException, InterruptedException, SQLException {
        store = new LocalStore(directory, DISKS, "4G");
        store.volumes().close();
        table = FaultyTable.create();
        volumes = new Volumes(store.session().senderId(MANAGER), table);
        written = written("written");
    }

    @AfterEach
    void recover() {
        table.recover();
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(volumes, store);
    }

    @Test
    void shouldAllocateAndChangeTheCatalogWithoutHoldingUpOthers() throws Exception {
        final Volume thin = written("thin");
        final Volume doomed = written("doomed");

        table.stall();
        final Future<Volume> creation = waiting(() -> volumes.create("new", BYTES, VolumeType.THICK));
        final Future<Volume> repetition = waiting(() -> volumes.create("new", BYTES, VolumeType.THICK));
        final Future<?> allocation = waitingWrite(thin, Volume.EXTENT_BYTES);
        final Future<?> deletion = waiting(() -> {
            volumes.delete(doomed.name());
            return doomed;
        });
        assertOthersAreServedBefore(creation, repetition, allocation, deletion);

        assertThat(creation.get()).isEqualTo(repetition.get());
        assertThat(volumes.read(thin, Volume.EXTENT_BYTES, DATA.length)).isEqualTo(DATA);
        assertThat(table.extent(doomed.extentAt(0))).isNull();
    }

    @Test
    void shouldKeepBothOfTwoFirstWritesToAnExtent() throws Exception {
        final Volume thick = volumes.create("thick", BYTES, VolumeType.THICK);

        table.stall();
        assertOthersAreServedBefore(waitingWrite(thick, 0), waitingWrite(thick, 100));

        assertThat(volumes.read(thick, 0, DATA.length)).isEqualTo(DATA);
        assertThat(volumes.read(thick, 100, DATA.length)).isEqualTo(DATA);
    }

    @Test
    void shouldHoldAWriteButNoReadForAStaleMark() throws Exception {
        final Volume degraded = written("degraded");
        final Extent extent = Objects.requireNonNull(table.extent(degraded.extentAt(0)));
        final int chunk = extent.currentChunks().getFirst();

        table.stall();
        Files.delete(store.disk(chunk).resolve("manager-" + MANAGER + "/capacity/thin/" + extent.id() + "@" + chunk));
        final Future<?> write = waitingWrite(degraded, 100);
        assertThat(volumes.read(degraded, 0, DATA.length)).isEqualTo(DATA);
        assertOthersAreServedBefore(write);

        assertThat(volumes.read(degraded, 100, DATA.length)).isEqualTo(DATA);
    }

    @Test
    void shouldRepeatAWriteButNotACreationAfterAFailedCommit() throws Exception {
        final Volume thin = volumes.create("repeated", BYTES, VolumeType.THIN);
        final Volume thick = volumes.create("repeated-thick", BYTES, VolumeType.THICK);

        table.fail();
        assertThatThrownBy(() -> volumes.create("refused", BYTES, VolumeType.THIN))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the database is down");
        final Future<?> allocation = waitingWrite(thin, 0);
        final Future<?> firstWrite = waitingWrite(thick, 0);
        final int failed = table.failedCommits();
        await(() -> table.failedCommits() > failed + 10);
        assertOthersAreServedBefore(allocation, firstWrite);

        assertThat(volumes.all()).doesNotContainKey("refused");
        assertThat(volumes.read(thin, 0, DATA.length)).isEqualTo(DATA);
        assertThat(volumes.read(thick, 0, DATA.length)).isEqualTo(DATA);
    }

    /** Writes and reads another volume while the requests wait, and then lets them finish. */
    private static void assertOthersAreServedBefore(final Future<?>... requests) throws Exception {
        for (int i = 0; i < 10; i++) {
            volumes.write(written, i, DATA);
            assertThat(volumes.read(written, i, DATA.length)).isEqualTo(DATA);
        }
        assertThat(List.of(requests)).noneMatch(Future::isDone);
        table.recover();
        for (final Future<?> request : requests) {
            request.get();
        }
    }

    private static Future<?> waitingWrite(final Volume volume, final long offset) {
        return waiting(() -> {
            volumes.write(volume, offset, DATA);
            return volume;
        });
    }

    /** Starts a request, and returns when it has ended or released the lock to wait. */
    private static <T> Future<T> waiting(final Callable<T> request) {
        final FutureTask<T> task = new FutureTask<>(request);
        final Thread thread = Thread.ofPlatform().daemon().start(task);
        await(() -> thread.getState() == Thread.State.TIMED_WAITING || task.isDone());
        return task;
    }

    private static void await(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            Thread.onSpinWait();
        }
    }

    private static Volume written(final String name) throws IOException, InterruptedException {
        final Volume volume = volumes.create(name, BYTES, VolumeType.THIN);
        volumes.write(volume, 0, DATA);
        return volume;
    }
}
