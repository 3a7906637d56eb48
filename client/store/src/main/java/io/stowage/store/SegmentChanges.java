package io.stowage.store;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.codecs.Provision;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.util.List;

/** The steps of each change of a segment, in an order that a power cut may interrupt anywhere. Thread-safe. */
record SegmentChanges(SegmentDirectory directory, AtomicWrites writes, ThinUsage thinUsage) {
    /** The longest write that {@code Replicas} accepts by default. */
    private static final int GUARANTEED_WRITE_BYTES = 64 << 20;

    private static final int IMPORT_STEP_BYTES = 1 << 20;
    private static final byte[] NO_DATA = {};

    private interface FileAction<T> {
        T run(FileChannel file) throws IOException;
    }

    void write(final SegmentName name, final List<SegmentRange> ranges, final long generation) throws IOException {
        commit(withFile(
                name,
                file -> WritePlan.write(file, SegmentHeader.require(file, name), ranges, Origin.WRITTEN, generation)));
    }

    void create(final SegmentRequest request) throws IOException {
        final SegmentName name = SegmentName.of(request);
        final SegmentHeader empty = SegmentHeader.empty(name, request.length(), Origin.WRITTEN);
        if (empty.provision() == Provision.THICK) {
            writes.reserve(RedoRecord.maxJournalBytes(Math.min(empty.thickBytes(), GUARANTEED_WRITE_BYTES)));
        }
        final SegmentHeader old = writes.access(name, () -> directory.findHeader(name));
        // A thick segment that has its space needs only a new header, which turns every block into a hole.
        if (old == null || old.provision() == Provision.THIN || old.thickBytes() != empty.thickBytes()) {
            if (old != null) {
                delete(name);
            }
            createFile(empty);
        }
        commit(withFile(name, file -> plan(file, empty, request)));
    }

    /** The data bypasses the journal, which would otherwise grow into the space that the next import needs. */
    void importSegment(final SegmentRequest request, final InputStream content) throws IOException {
        final SegmentName name = SegmentName.of(request);
        final SegmentHeader empty = SegmentHeader.empty(name, request.length(), Origin.IMPORTED);
        delete(name);
        createFile(empty);
        try (FileChannel file = directory.openExisting(name, READ, WRITE)) {
            final SegmentHeader filled = fill(file, empty, content);
            file.force(true);
            commit(WritePlan.write(file, filled, 0, NO_DATA, Origin.IMPORTED, request.generation()));
        } catch (final IOException failure) {
            try {
                delete(name);
            } catch (final IOException also) {
                failure.addSuppressed(also);
            }
            throw failure;
        }
    }

    /** Keeps generation 0, so that nobody reads what a power cut leaves. */
    private SegmentHeader fill(final FileChannel file, final SegmentHeader empty, final InputStream content)
            throws IOException {
        SegmentHeader header = empty;
        while (true) {
            final byte[] data = content.readNBytes(IMPORT_STEP_BYTES);
            if (data.length == 0) {
                return header;
            }
            final SegmentHeader before = header;
            SegmentLayout.checkLimit(before.name(), before.end(), data.length);
            header = writes.access(before.name(), () -> {
                final WritePlan.Result step = WritePlan.write(file, before, before.end(), data, Origin.IMPORTED, 0);
                step.redo().applyTo(file);
                return step.header();
            });
            count(header);
        }
    }

    void discard(final SegmentName name, final long from, final long to, final long generation) throws IOException {
        final WritePlan.Result plan = withFile(
                name, file -> WritePlan.discard(file, SegmentHeader.require(file, name), from, to, generation));
        commit(plan);
        if (plan.header().provision() == Provision.THIN) {
            freeUnused(plan.header(), from, to);
        }
    }

    void markDamaged(final SegmentName name, final long from, final long to) throws IOException {
        commit(withFile(name, file -> WritePlan.markDamaged(file, SegmentHeader.require(file, name), from, to)));
    }

    /** The header decides. A power cut may leave a thick one in the thin directory, where it works as before. */
    void makeThin(final SegmentName name) throws IOException {
        final SegmentHeader thick = withFile(name, file -> SegmentHeader.require(file, name));
        if (thick.provision() == Provision.THICK) {
            directory.moveToThin(name);
            final WritePlan.Result plan = withFile(
                    name,
                    file -> WritePlan.write(file, thick.asThin(), 0, NO_DATA, Origin.WRITTEN, thick.generation()));
            commit(plan);
            freeUnused(plan.header(), 0, thick.thickBytes());
        }
    }

    private void freeUnused(final SegmentHeader header, final long from, final long to) throws IOException {
        final UnusedSpace unused = withFile(header.name(), file -> new UnusedSpace(file, header, from, to));
        if (!unused.isEmpty()) {
            free(header.name(), unused);
        }
    }

    /** The header counts the space until it is certainly free. */
    private void free(final SegmentName name, final UnusedSpace unused) throws IOException {
        // A replay of older writes would need the space again.
        writes.discardRecords(name);
        // Opened first, so that the check of the disk in withFile covers it.
        try (HolePuncher holes = new HolePuncher(directory.path(name, Provision.THIN))) {
            commit(withFile(name, file -> {
                final SegmentHeader after = unused.free(file, holes);
                return WritePlan.write(file, after, 0, NO_DATA, Origin.WRITTEN, after.generation());
            }));
        }
    }

    void delete(final SegmentName name) throws IOException {
        writes.delete(name);
        thinUsage.set(name, 0);
    }

    private void createFile(final SegmentHeader empty) throws IOException {
        writes.discardRecords(empty.name());
        thinUsage.set(empty.name(), 0);
        directory.create(empty);
    }

    private static WritePlan.Result plan(final FileChannel file, final SegmentHeader base, final SegmentRequest request)
            throws IOException {
        return WritePlan.write(file, base, request.offset(), request.data(), Origin.WRITTEN, request.generation());
    }

    private void commit(final WritePlan.Result plan) throws IOException {
        // The space is taken or freed already, even if the commit fails.
        count(plan.header());
        writes.commit(plan.redo());
    }

    private void count(final SegmentHeader header) {
        if (header.provision() == Provision.THIN) {
            thinUsage.set(header.name(), header.usedBytes());
        }
    }

    private <T> T withFile(final SegmentName name, final FileAction<T> action) throws IOException {
        return writes.access(name, () -> {
            try (FileChannel file = directory.openExisting(name, READ, WRITE)) {
                return action.run(file);
            }
        });
    }
}
