package io.stowage.store;

import static io.stowage.store.Requests.bytes;
import static io.stowage.store.Requests.generation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.StoredSegment;
import io.stowage.store.MemoryDisk.Call;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class FlushTest {
    private static final int WRITERS = 16;

    private final MemoryDisk disk = new MemoryDisk();

    @Test
    void shouldShareOneFlushAmongTheWritesThatArriveDuringAnother() throws Exception {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            for (int extent = 0; extent < WRITERS; extent++) {
                storage.create(Requests.create(extent, 4_096, 1));
            }
        }
        final AtomicInteger flushes = new AtomicInteger();
        final Set<Thread> writers = ConcurrentHashMap.newKeySet();
        final FileStorage storage = FileStorage.open(disk.root);
        disk.hook = (call, _) -> {
            writers.add(Thread.currentThread());
            if (call == Call.FLUSH && flushes.incrementAndGet() == 1) {
                while (writers.stream().filter(FlushTest::awaitsFlush).count() < WRITERS - 1) {
                    Thread.onSpinWait();
                }
            }
        };

        inParallel(extent -> storage.write(Requests.write(extent, 2, 0, bytes(100, extent))));

        assertThat(flushes).hasValue(2);
        try (FileStorage survivor = FileStorage.open(disk.afterPowerCut(_ -> false).root)) {
            assertThat(survivor.list()).hasSize(WRITERS).allMatch(segment -> segment.generation() == 2);
        }
    }

    private static boolean awaitsFlush(final Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("awaitUninterruptibly"));
    }

    @Test
    void shouldNotServeAFileWhoseFlushFailsButServeAndDeleteTheOthers() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(1, 0, 1, 0, bytes(100, 1)));
        }
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(2, 0, 1, 0, bytes(100, 2)));
            storage.create(Requests.create(3, 0, 1, 0, bytes(100, 3)));
            disk.hook = (call, path) -> {
                if (call == Call.FLUSH && path.endsWith("2@7")) {
                    throw new IOException("Input/output error");
                }
            };
            // It needs a larger journal, and so a checkpoint.
            assertThatThrownBy(() -> storage.create(Requests.create(4, 1 << 20, 1)))
                    .hasMessage("Input/output error");

            assertThatThrownBy(() -> generation(storage, 2)).hasMessage("Input/output error");
            assertThat(storage.read(Requests.read(1, 0, 100))).isEqualTo(bytes(100, 1));
            storage.delete(Requests.delete(2));
            assertThat(storage.read(Requests.read(3, 0, 100))).isEqualTo(bytes(100, 3));
        }
    }

    @Test
    void shouldKeepFewFilesOpen() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            // It enlarges the journal, so that only the number of files forces a checkpoint.
            storage.create(Requests.create(0, 2 << 20, 1));
            for (int extent = 1; extent < 300; extent++) {
                storage.create(Requests.create(extent, 0, 1));
                assertThat(disk.channels).hasSizeLessThanOrEqualTo(130);
            }
        }
        assertThat(disk.channels).isEmpty();
    }

    @Test
    void shouldServeConcurrentWritesReadsAndListingsOnARealDisk(@TempDir final Path directory) throws Exception {
        try (FileStorage storage = FileStorage.open(directory)) {
            for (int extent = 0; extent < WRITERS; extent++) {
                storage.create(Requests.create(extent, extent % 2 * 20_000L, 1));
            }
            inParallel(extent -> {
                for (int generation = 2; generation < 50; generation++) {
                    final byte[] data = bytes(9_000, extent * 100L + generation);
                    storage.write(Requests.write(extent, generation, generation, data));
                    assertThat(storage.read(Requests.read(extent, generation, data.length)))
                            .isEqualTo(data);
                    assertThat(storage.list())
                            .hasSize(WRITERS)
                            .contains(new StoredSegment(extent, Requests.CHUNK, generation))
                            .allMatch(segment -> segment.generation() > 0);
                }
            });
        }
    }

    @Test
    void shouldWorkAgainAfterAnInterruptHasClosedItsFiles(@TempDir final Path directory) throws IOException {
        try (FileStorage storage = FileStorage.open(directory)) {
            storage.create(Requests.create(1, 0, 1, 0, bytes(100, 1)));
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> storage.create(Requests.create(2, 1 << 20, 1)))
                    .isInstanceOf(IOException.class);
            assertThat(Thread.interrupted()).isTrue();

            storage.write(Requests.write(1, 2, 0, bytes(100, 2)));

            assertThat(storage.read(Requests.read(1, 0, 100))).isEqualTo(bytes(100, 2));
        }
    }

    private interface Writer {
        void run(int extent) throws IOException;
    }

    private static void inParallel(final Writer writer) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
            final List<Future<?>> results = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                final int extent = i;
                results.add(threads.submit(() -> {
                    writer.run(extent);
                    return extent;
                }));
            }
            for (final Future<?> result : results) {
                result.get();
            }
        }
    }
}
