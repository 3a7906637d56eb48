package io.stowage.bench.journal;

import java.nio.file.Path;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import org.agrona.DirectBuffer;

/** Appends with Chronicle Queue's standard API: one queue entry (excerpt) per command, without a checksum. */
final class PlainChronicle implements AppendTarget {
    private final ChronicleQueue queue;
    private final ExcerptAppender appender;
    private final PointerBytesStore source = new PointerBytesStore();

    PlainChronicle(final Path directory) {
        queue = SingleChronicleQueueBuilder.binary(directory).build();
        appender = queue.createAppender();
    }

    @Override
    public void append(final DirectBuffer command, final int length) {
        source.set(command.addressOffset(), length);
        appender.writeBytes(source);
    }

    @Override
    public void endBatch() {
        // Each command was already written as its own queue entry.
    }

    @Override
    public void close() {
        appender.close();
        queue.close();
    }
}
