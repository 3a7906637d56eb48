package io.stowage.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.server.session.ClientOrigin;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class AuditLogTest {
    private static final Sender OPERATOR = new Sender(Role.OPERATOR, 0, 0, 1);

    private final List<String> lines = Collections.synchronizedList(new ArrayList<>());

    @TempDir
    private Path directory;

    @Test
    void shouldWriteOneEscapedLineAndNotRepeatItInAReplay() {
        run(1_005, 1);
        assertThat(lines)
                .singleElement()
                .asString()
                .startsWith("1970-01-01T00:00:01.005Z AUDIT position=")
                .endsWith(
                        " role=OPERATOR name=\"é\\\"\\u000a\\u001b\\u202e\" address=0:0:0:0:0:0:0:1 result=OK command=SetConfig: key=ELEVATE_LIMIT value=7");

        run(1_005, 3);
        assertThat(lines).hasSize(3).doesNotHaveDuplicates();

        run(2_000, 1);
        assertThat(lines).as("a restored log uses a position again").hasSize(4);
    }

    @Test
    void shouldNeitherBlockNorAllocateWhileTheLogIsStuck() {
        final CompletableFuture<Boolean> released = new CompletableFuture<>();
        final CompletableFuture<Integer> dropped = new CompletableFuture<>();
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (AuditLog log = new AuditLog(directory, text -> {
                    released.join();
                    if (text.contains("dropped=")) {
                        dropped.complete(Integer.valueOf(text.replaceAll(".*=|:[^:]*$", "")));
                    }
                });
                LocalEngine local = engine(log, 1)) {
            final int length = configure(local);
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 20_000; i++) {
                local.submit(length, ReplySink.NONE);
            }
            final long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            released.complete(true);

            assertThat(allocated / 20_000)
                    .as("bytes for each command; an object takes at least 16")
                    .isLessThan(8);
            assertThat(dropped.join()).isBetween(10_000, 15_000);
        }
    }

    private void run(final long timeMs, final int commands) {
        try (AuditLog log = new AuditLog(
                        directory, text -> lines.addAll(text.lines().toList()));
                LocalEngine local = engine(log, timeMs)) {
            for (int i = 0; i < commands; i++) {
                configure(local);
            }
        }
    }

    private static int configure(final LocalEngine local) {
        local.require(local.configure(OPERATOR, ConfigKey.ELEVATE_LIMIT, 7));
        return SetConfigEncoder.BLOCK_LENGTH;
    }

    private static LocalEngine engine(final AuditLog log, final long timeMs) {
        final LocalEngine local = new LocalEngine(new Engine(Limits.small(), FeatureLevel.V0_5), timeMs).start(1, 2, 3);
        local.engine().auditListener(log);
        final AuditFrames frames = new AuditFrames();
        local.apply(
                0,
                frames.buffer(),
                frames.client(
                        OPERATOR.sessionId(), Role.OPERATOR, new ClientOrigin("é\"\n\033" + (char) 0x202e, "[::1]")));
        return local;
    }

    /** Otherwise an upgraded member finds that its journal differs from the log. */
    @Test
    void shouldEncodeEntriesAsRelease05Did() {
        final AuditFrames entries = new AuditFrames();
        final MessageHeaderDecoder written = new MessageHeaderDecoder().wrap(entries.buffer(), 0);

        entries.client(1, Role.OPERATOR, ClientOrigin.UNKNOWN);
        assertThat(written.version()).isEqualTo(5);
        entries.outcome(1, ResultCode.OK, Reason.NONE, entries.buffer(), 0, 0);
        assertThat(written.version()).isEqualTo(5);
    }
}
