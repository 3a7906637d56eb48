package io.stowage.engine.snapshot;

import io.stowage.engine.state.Tables;
import io.stowage.engine.table.PageCopies;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.SnapshotSink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The engine's state at one position, which another thread can save while the engine goes on. Until it is closed, the
 * engine keeps a copy of each page that it changes before that thread has read it.
 */
public final class FrozenState implements AutoCloseable {
    private final long position;
    private final PageCopies copies;
    private final List<Consumer<SnapshotSink>> parts = new ArrayList<>();

    /** Freezes the tables. Call it on the engine's thread. It reads no row. */
    public FrozenState(final Tables tables, final long position, final long timestampMs, final long commands) {
        this.position = position;
        final int level = tables.cluster.level();
        copies = new PageCopies(
                tables.savedAt(level).stream().mapToLong(RowTable::liveLength).sum());
        final SnapshotSink headers = (buffer, offset, length) -> {
            final UnsafeBuffer header = new UnsafeBuffer(new byte[length]);
            header.putBytes(0, buffer, offset, length);
            parts.add(sink -> sink.onBytes(header, 0, length));
        };
        new SnapshotTaker(false)
                .take(
                        tables,
                        position,
                        timestampMs,
                        commands,
                        headers,
                        table -> parts.add(table.freeze(copies, level)));
    }

    public long position() {
        return position;
    }

    /**
     * Writes the snapshot without its hashes. It may be called once.
     *
     * @throws IllegalStateException if the engine has been closed meanwhile.
     */
    public void writeTo(final SnapshotSink sink) {
        parts.forEach(part -> part.accept(sink));
    }

    @Override
    public void close() {
        copies.close();
    }
}
