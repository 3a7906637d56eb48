package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.RaiseChunkIdsDecoder;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import io.stowage.server.journal.JournalReader;
import io.stowage.server.standalone.StandaloneServer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableInteger;

/** Configures and launches servers with a small footprint, for tests on shared machines. */
public final class TestServers {
    private TestServers() {}

    /** Returns settings with small buffers and long timeouts, for a server on IPC and a free loopback UDP port. */
    public static StandaloneServer.Context context(final Path directory) {
        final StandaloneServer.Context ctx = new StandaloneServer.Context()
                .directory(directory)
                .limits(Limits.small())
                .maxCommandBytes(64 << 10)
                .idleStrategy(IdleStrategyKind.BACKOFF)
                .endpoint("localhost:0");
        ctx.media().termBufferLength(1 << 20).livenessTimeoutNs(TimeUnit.SECONDS.toNanos(60));
        ctx.sessions()
                // The driver initialises counters for all sessions at startup, which takes 80 MiB with the default
                // limit.
                .maxSessions(256)
                .responseTermBufferLength(256 << 10)
                .sessionTimeoutNs(TimeUnit.SECONDS.toNanos(60))
                .handshakeTimeoutNs(TimeUnit.SECONDS.toNanos(30));
        ctx.journal()
                .cycleBytes(4 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(128 << 10)
                .reserveBytes(0)
                .minFreeBytes(1 << 20);
        return ctx;
    }

    /** Writes the journal of a server that version 0.1 has started, which is at feature level 1. */
    static void writeLevel1Journal(final Path directory) {
        final HostEntryFrames frames = new HostEntryFrames();
        final int length = frames.clusterStart(1, 2, 3);
        try (Journal journal = Journal.open(context(directory).journal().directory(directory))) {
            final JournalAppender appender = journal.appender();
            appender.beginBatch(1);
            appender.append(0, 0, frames.buffer(), 0, length);
            appender.commit();
            // Otherwise the directory counts as a copy.
            journal.lock().sign();
        }
    }

    /** Returns how often a server has taken the directory for a restored one. */
    static int restores(final Path directory) {
        final MutableInteger count = new MutableInteger();
        try (JournalReader reader = JournalReader.openOldest(directory)) {
            int polled;
            do {
                polled = reader.poll((_, _, _, _, buffer, offset, length) -> {
                    if (Engine.templateId(buffer, offset, length) == RaiseChunkIdsDecoder.TEMPLATE_ID) {
                        count.increment();
                    }
                });
            } while (polled > 0);
        }
        return count.get();
    }

    static StandaloneServer launch(final Path directory) {
        return StandaloneServer.launch(context(directory));
    }

    /** Makes the media driver in {@code aeronDirectory} log a non-fatal error, by requesting an invalid publication. */
    public static void causeDriverError(final String aeronDirectory) {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDirectory))) {
            assertThatThrownBy(() -> aeron.addPublication("aeron:ipc?term-length=1", 1))
                    .isInstanceOf(AeronException.class);
        }
    }
}
