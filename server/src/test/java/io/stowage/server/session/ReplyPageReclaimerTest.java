package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import io.stowage.faults.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Passes replies twice around a real ring, while time passes much faster than the client reads. */
class ReplyPageReclaimerTest {
    private static final int REPLIES = 20_000;

    private int received;
    private int intact;

    @Timeout(120)
    @ParameterizedTest
    @CsvSource({"ipc, 0", "udp, 0", "ipc, 1000", "udp, 1000"})
    void shouldFreeOldRepliesAndLoseNone(final String media, final int unreadReplies, @TempDir final Path directory)
            throws IOException {
        final String channel = "aeron:" + media + "?term-length=4m"
                + (media.equals("udp") ? "|endpoint=127.0.0.1:" + FreePorts.inARow(1) : "");
        final Path files = directory.resolve("aeron");
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(files.toString())
                        .threadingMode(ThreadingMode.INVOKER)
                        .termBufferSparseFile(true));
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(files.toString())
                        .useConductorAgentInvoker(true)
                        .driverAgentInvoker(driver.sharedAgentInvoker()))) {
            final Subscription client = aeron.addSubscription(channel, 1);
            final ExclusivePublication replies = aeron.addExclusivePublication(channel, 1);
            final ReplyPageReclaimer reclaimer = new ReplyPageReclaimer(replies);
            final FragmentHandler reader = new FragmentAssembler((buffer, offset, length, _) -> {
                final byte expected = content(received++);
                intact += buffer.getByte(offset) == expected && buffer.getByte(offset + length - 1) == expected ? 1 : 0;
            });
            final UnsafeBuffer reply = new UnsafeBuffer(new byte[2_000]);
            long nowMs = 0;
            int sent = 0;
            while (received < REPLIES && !Thread.currentThread().isInterrupted()) {
                reply.setMemory(0, reply.capacity(), content(sent));
                final boolean isSent = sent < REPLIES
                        && sent - received <= unreadReplies
                        && replies.offer(reply, 0, sent % 3 == 0 ? 2_000 : 1_000, reclaimer) > 0;
                sent += isSent ? 1 : 0;
                nowMs += ReplyPageReclaimer.KEEP_MS;
                reclaimer.tick(nowMs);
                if (!isSent) {
                    driver.sharedAgentInvoker().invoke();
                    aeron.conductorAgentInvoker().invoke();
                    client.poll(reader, 2);
                }
            }

            assertThat(intact).isEqualTo(REPLIES);
            final Process du = new ProcessBuilder(
                            "du", "-sk", files.resolve("publications").toString())
                    .start();
            assertThat(Integer.parseInt(du.inputReader().readLine().split("\t", -1)[0]))
                    .as("KiB, of a ring of 12 MiB")
                    .isLessThan(1_536);
        }
    }

    private static byte content(final int reply) {
        return (byte) (1 + reply % 251);
    }
}
