package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a crashed member restarts when its last log entry crosses a page boundary, whether or not the entry is
 * torn. A copy of the running member's directory simulates the crash.
 */
@Timeout(600)
@Tag("slow")
class TornLogTest {
    private static final int PAGE = 4096;
    private static final int FRAME_ALIGNMENT = 32;
    /** The first segment file of the log, which is a member's first recording. It holds about 2,000 commands here. */
    private static final String LOG = "archive/0-0.rec";

    private static final int TRIES = 1_500;

    @TempDir
    private Path directory;

    @Test
    void shouldKeepLastEntryWhoseSecondPageIsAllZeros() throws IOException {
        try (TestCluster cluster = start()) {
            // given
            final CrashCopy crashed = crashAfter(cluster, entry -> entry.crossesPage() && entry.endsInZeros());

            // when
            cluster.start(0, cluster.context(0).directory(crashed.path()));
            cluster.awaitLeader();

            // then
            assertThat(cluster.member(0).commands()).isEqualTo(crashed.commands());
        }
    }

    @Test
    void shouldTruncateTornLastEntry() throws IOException {
        try (TestCluster cluster = start()) {
            // given
            final CrashCopy crashed = crashAfter(cluster, entry -> entry.crossesPage() && !entry.endsInZeros());
            final byte[] log = Files.readAllBytes(crashed.path().resolve(LOG));
            final Entry last = Entry.lastOf(log);
            Arrays.fill(log, last.nextPageOffset(), last.end(), (byte) 0);
            Files.write(crashed.path().resolve(LOG), log);

            // when: it starts without its journal, which still has the command and would reveal it as lost
            cluster.start(0, cluster.context(0).directory(crashed.path()).journal(false));
            cluster.awaitLeader();

            // then
            assertThat(cluster.member(0).commands()).isEqualTo(crashed.commands() - 1);
            assertThat(crashed.path().resolve("entries-may-be-lost")).doesNotExist();
        }
    }

    private TestCluster start() {
        return new TestCluster(directory, 1, Secrets.NONE).withoutTicks().startAll();
    }

    /**
     * Sends commands until the last log entry matches, copies the directory as a crash would leave it, and stops the
     * member.
     */
    private CrashCopy crashAfter(final TestCluster cluster, final Predicate<Entry> isWanted) throws IOException {
        final CrashCopy crashed = new CrashCopy(directory.resolve("died"), runUntil(cluster, isWanted));
        cluster.stop(0);
        return crashed;
    }

    private long runUntil(final TestCluster cluster, final Predicate<Entry> isWanted) throws IOException {
        final Path log = cluster.directoryOf(0).resolve(LOG);
        try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            for (int i = 0; i < TRIES; i++) {
                client.send(client.frames.registerNode("10.0.0.1", "n1"));
                client.await(RegisterNodeReplyDecoder.TEMPLATE_ID);
                if (isWanted.test(Entry.lastOf(Files.readAllBytes(log)))) {
                    MemberDirectories.copy(cluster.directoryOf(0), directory.resolve("died"));
                    // The count rises just after the reply is sent, but before the next request is answered.
                    client.send(client.frames.statusQuery());
                    client.await(StatusReplyDecoder.TEMPLATE_ID);
                    return cluster.member(0).commands();
                }
            }
        }
        throw new AssertionError("no entry of that kind in " + TRIES + " commands");
    }

    private record CrashCopy(Path path, long commands) {}

    /**
     * An entry in Aeron's recording, which starts with its length and is padded to a multiple of 32 bytes.
     * {@code endsInZeros} means that it has only zeros beyond its first page.
     */
    private record Entry(int start, int end, boolean endsInZeros) {
        static Entry lastOf(final byte[] log) {
            final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.wrap(log));
            int start = 0;
            int end = 0;
            while (buffer.getInt(end) > 0) {
                start = end;
                end = BitUtil.align(start + buffer.getInt(start), FRAME_ALIGNMENT);
            }
            final int page = pageAfter(start);
            boolean isZero = true;
            for (int at = page; at < end; at++) {
                isZero &= log[at] == 0;
            }
            return new Entry(start, end, isZero);
        }

        boolean crossesPage() {
            return nextPageOffset() < end;
        }

        /** Returns the offset of the first page boundary after the entry's start. */
        int nextPageOffset() {
            return pageAfter(start);
        }

        private static int pageAfter(final int start) {
            return (start / PAGE + 1) * PAGE;
        }
    }
}
