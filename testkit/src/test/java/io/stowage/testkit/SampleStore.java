package io.stowage.testkit;

import io.stowage.client.SessionContext;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.FencedException;
import io.stowage.client.keeper.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A tiered store, with at most one mistake. */
final class SampleStore implements AutoCloseable {
    private static final ExtentPolicy POLICY = ExtentPolicy.tiered(SampleDisks.FAST, SampleDisks.CODED);

    final ExtentTable table;
    final SampleDisks disks;
    final ExtentKeeper keeper;

    private final TestStowage stowage;
    private final Mistake mistake;
    private long lastId;
    private long lastGeneration;

    SampleStore(final TestStowage stowage, final Mistake mistake) throws IOException {
        this(stowage, stowage.directory(), stowage.directory(), mistake, false);
    }

    SampleStore(
            final TestStowage stowage,
            final Path directory,
            final @Nullable Path identityDirectory,
            final Mistake mistake,
            final boolean isAsync)
            throws IOException {
        this.stowage = stowage;
        this.mistake = mistake;
        final SampleTable files = new SampleTable(directory, identityDirectory, mistake, POLICY);
        table = isAsync ? new QueuedTable(files, stowage.executor(), mistake) : files;
        disks = new SampleDisks(stowage, stowage.executor(), mistake);
        disks.isFenced &= identityDirectory != null;
        final SessionContext session = stowage.session();
        lastGeneration = session.incarnation() << 32;
        final ExtentKeeper.Context context = new ExtentKeeper.Context(session, table, disks)
                .asyncTableChanges(isAsync)
                .elevationWindowNs(TimeUnit.SECONDS.toNanos(10));
        if (identityDirectory == null) {
            context.withoutTableIdentity();
        } else if (!disks.isFenced && mistake != Mistake.FENCING_NOT_WAIVED) {
            context.withoutFencing();
        }
        keeper = ExtentKeeper.connect(context);
        lastId = files.highestId();
        stowage.onTick(keeper::poll);
    }

    long create() {
        return stowage.await(keeper.allocate(++lastId, POLICY)).id();
    }

    Extent extent(final long id) {
        return Objects.requireNonNull(table.extent(id));
    }

    void write(final long id, final int offset, final byte[] data) throws IOException {
        ExtentWrite write;
        while ((write = keeper.tryWrite(id, mistake == Mistake.WRITE_LOST_DURING_COPY ? 0 : offset, data.length))
                == null) {
            stowage.advance(Duration.ofMillis(1));
        }
        try (ExtentWrite _ = mistake == Mistake.FAILED_WRITE_NOT_CLOSED ? null : write) {
            keeper.touch(id);
            final Extent next = extent(id).withGeneration(++lastGeneration);
            for (final int chunk : next.currentChunks()) {
                try {
                    if (mistake != Mistake.WRITE_IGNORES_GENERATION && isOutdated(id, chunk)) {
                        throw new IOException("outdated segment");
                    }
                    disks.fenced(
                            Mistake.WRITE_NOT_FENCED,
                            write.token(),
                            chunk,
                            next.kind().tier(),
                            id,
                            () -> disks.write(chunk, next, offset, data, mistake != Mistake.WRITE_NOT_FLUSHED));
                } catch (final FencedException rejected) {
                    throw rejected;
                } catch (final IOException missed) {
                    if (mistake != Mistake.MARK_STALE_MISSED
                            && !markStale(id, chunk)
                            && mistake != Mistake.UNSTORED_WRITE_ACKNOWLEDGED) {
                        throw missed;
                    }
                }
            }
            if (table instanceof QueuedTable queued) {
                await(queued.raiseGenerationAsync(id, next.generation()), id);
            } else {
                table.save(extent(id).withGeneration(next.generation()));
            }
        }
        write.close();
    }

    private boolean markStale(final long id, final int chunk) throws IOException {
        if (!(table instanceof QueuedTable)) {
            return keeper.markStale(id, chunk);
        }
        final CompletableFuture<Boolean> marked = keeper.markStaleAsync(id, chunk);
        return mistake == Mistake.STALE_MARK_NOT_AWAITED ? marked.getNow(true) : stowage.await(marked);
    }

    private void await(final CompletableFuture<Void> recorded, final long id) {
        // Waiting for the generation would also wait for an earlier stale mark, and hide that mistake.
        if (mistake != Mistake.STALE_MARK_NOT_AWAITED || extent(id).generation() == 0) {
            stowage.await(recorded);
        }
    }

    private boolean isOutdated(final long id, final int chunk) throws IOException {
        return disks.generation(chunk, extent(id)) < extent(id).generation();
    }

    byte[] read(final long id) throws IOException {
        final Extent extent = extent(id);
        final List<Chunk> sources = new ArrayList<>();
        for (final Segment segment : extent.segments()) {
            if (segment.isStale()
                    ? mistake == Mistake.STALE_SEGMENT_READ
                    : mistake == Mistake.READ_IGNORES_GENERATION || !isOutdated(id, segment.chunk())) {
                sources.add(Objects.requireNonNull(keeper.chunk(segment.chunk())));
            }
            if (sources.size() == extent.kind().needed()) {
                return disks.read(sources, extent, 0, SampleDisks.SIZE);
            }
        }
        throw new IOException("too few current segments");
    }

    @Override
    public void close() {
        keeper.close();
    }
}
