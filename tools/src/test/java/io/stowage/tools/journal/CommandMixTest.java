package io.stowage.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.TickEncoder;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Terminal;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandMixTest {
    @TempDir
    private Path directory;

    @Test
    void shouldIgnoreEntriesAfterTheGivenPosition() {
        // given
        final long endPosition;
        try (Journal journal = Journal.open(new Journal.Context()
                .directory(directory)
                .syncLevel(SyncLevel.PROCESS)
                .reserveBytes(0)
                .minFreeBytes(0))) {
            endPosition = tick(journal.appender());
            tick(journal.appender());
        }

        // when
        final CommandMix mix = CommandMix.of(directory, endPosition, new Progress(nullTerminal()));

        // then
        assertThat(mix.counts()).extracting(CommandMix.Count::entries).containsExactly(1L);
        assertThat(mix.batchSizes()).extracting(CommandMix.BatchSize::batches).containsExactly(1L);
    }

    private static long tick(final JournalAppender appender) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[256]);
        final TickEncoder tick = new TickEncoder().wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder());
        appender.beginBatch(1);
        appender.append(0, 0, frame, 0, MessageHeaderEncoder.ENCODED_LENGTH + tick.encodedLength());
        return appender.commit();
    }

    private static Terminal nullTerminal() {
        final PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        return new Terminal(discarded, discarded, new StringReader(""), false, false, false);
    }
}
