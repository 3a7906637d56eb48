package io.stowage.server.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.faults.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Passes a log twice around a real ring, with a writer far ahead of the reclaiming reader and a second reader behind it. */
@EnabledOnOs(OS.LINUX)
class LogPageReclaimerTest {
    private static final int TERM = 4 << 20;
    private static final int ENTRIES = 20_000;
    private static final int LAG_ENTRIES = 700;

    @Timeout(120)
    @ParameterizedTest
    @CsvSource({"leader, 10, 1, 4", "follower, 10, 1, 4", "leader, 1, 12, 13"})
    void shouldFreeOnlyAQuietLogAndLoseNoEntry(
            final String role, final long msPerEntry, final int minMib, final int maxMib, @TempDir final Path directory)
            throws IOException {
        final boolean isLeader = role.equals("leader");
        final Path media = directory.resolve("aeron");
        final String channel = "aeron:udp?endpoint=127.0.0.1:" + FreePorts.inARow(1) + "|term-length=" + TERM;
        final String readChannel = isLeader ? "aeron-spy:" + channel : channel;
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(media.toString())
                        .threadingMode(ThreadingMode.INVOKER)
                        .termBufferSparseFile(true)
                        .spiesSimulateConnection(isLeader));
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(media.toString())
                        .useConductorAgentInvoker(true)
                        .driverAgentInvoker(driver.sharedAgentInvoker()))) {
            final Subscription first = aeron.addSubscription(readChannel, 1);
            final Subscription second = aeron.addSubscription(readChannel, 1);
            final Publication log = aeron.addExclusivePublication(channel, 1);
            final Reader fast = new Reader();
            final Reader slow = new Reader();
            final LogPageReclaimer reclaimer = new LogPageReclaimer(() -> slow.position);
            final FragmentHandler slowHandler = new FragmentAssembler(slow);
            final FragmentHandler fastHandler = new FragmentAssembler(
                    (buffer, offset, length, header) -> {
                        reclaimer.onEntry(fast.count * msPerEntry, buffer, header);
                        fast.onFragment(buffer, offset, length, header);
                    },
                    0,
                    true);
            // A follower's readers can be apart by no more than its receive window.
            final int lag = isLeader ? LAG_ENTRIES : 10;
            final UnsafeBuffer entry = new UnsafeBuffer(new byte[2_000]);
            int sent = 0;
            while (slow.count < ENTRIES && !Thread.currentThread().isInterrupted()) {
                entry.setMemory(0, entry.capacity(), content(sent));
                if (sent < ENTRIES && log.offer(entry, 0, sent % 3 == 0 ? 2_000 : 1_000) > 0) {
                    sent++;
                    continue;
                }
                driver.sharedAgentInvoker().invoke();
                aeron.conductorAgentInvoker().invoke();
                first.poll(fastHandler, 2);
                if (fast.count - slow.count > lag || fast.count == ENTRIES) {
                    second.poll(slowHandler, 2);
                }
            }

            assertThat(fast.intact).isEqualTo(ENTRIES);
            assertThat(slow.intact).isEqualTo(ENTRIES);
            final Process du = new ProcessBuilder(
                            "du",
                            "-sm",
                            media.resolve(isLeader ? "publications" : "images").toString())
                    .start();
            assertThat(Integer.parseInt(du.inputReader().readLine().split("\t", -1)[0]))
                    .isBetween(minMib, maxMib);
        }
    }

    private static byte content(final int entry) {
        return (byte) (1 + entry % 251);
    }

    private static final class Reader implements FragmentHandler {
        private int count;
        private int intact;
        private long position;

        @Override
        public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
            final byte expected = content(count++);
            intact += buffer.getByte(offset) == expected && buffer.getByte(offset + length - 1) == expected ? 1 : 0;
            position = header.position();
        }
    }
}
