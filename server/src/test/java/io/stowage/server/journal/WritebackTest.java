package io.stowage.server.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WritebackTest {
    private static final long STEP = Writeback.STEP_BYTES;
    private static final Path FIRST = Path.of("first");
    private static final Path SECOND = Path.of("second");

    private record Range(Path file, long offset, long length) {}

    private final BlockingQueue<Range> started = new LinkedBlockingQueue<>();

    /** Each step needs a permit to end. */
    private final Semaphore disk = new Semaphore(0);

    private final Writeback writeback = new Writeback((file, offset, length) -> {
        started.add(new Range(file, offset, length));
        disk.acquireUninterruptibly();
        if (file.equals(FIRST) && offset > 0) {
            throw new IOException("deleted");
        }
    });

    @AfterEach
    void close() {
        disk.release(100);
        writeback.close();
    }

    @Test
    void shouldLeaveTheStepThatIsBeingFilled() throws InterruptedException {
        writeback.onWritten(FIRST, STEP - 1);

        assertThat(nextStep(FIRST, STEP + 100)).isEqualTo(new Range(FIRST, 0, STEP));
    }

    @Test
    void shouldNotWaitForABusyDiskAndCatchUpInOneStep() throws InterruptedException {
        nextStep(FIRST, STEP);
        writeback.onWritten(FIRST, 2 * STEP);
        disk.release();

        assertThat(nextStep(FIRST, 4 * STEP)).isEqualTo(new Range(FIRST, STEP, 3 * STEP));
    }

    @Test
    void shouldBeginEachFileAtItsStartEvenAfterAFailure() throws InterruptedException {
        disk.release(2);
        nextStep(FIRST, STEP);
        nextStep(FIRST, 2 * STEP);

        assertThat(nextStep(SECOND, STEP)).isEqualTo(new Range(SECOND, 0, STEP));
    }

    @Test
    void shouldCallTheKernel(@TempDir final Path directory) throws IOException {
        final Path file = Files.write(directory.resolve("journal"), new byte[1 << 16]);

        Writeback.startInKernel(file, 0, 1 << 16);

        assertThatThrownBy(() -> Writeback.startInKernel(file, -1, 1 << 16)).hasMessageEndingWith("errno 22");
    }

    /** Reports the same offset until the worker is free to start a step. */
    private Range nextStep(final Path file, final long offset) throws InterruptedException {
        Range range;
        do {
            writeback.onWritten(file, offset);
            range = started.poll(1, TimeUnit.MILLISECONDS);
        } while (range == null);
        return range;
    }
}
