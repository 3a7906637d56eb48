package io.stowage.examples.blockstore;

import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.StoredSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The segments of one extent manager among the {@link SegmentFiles} of a tier, as the SDK's server uses them. */
record ManagerSegments(SegmentFiles files, int manager) implements SegmentStorage {
    private static final int NO_SHARD = -1;

    /** Names include the chunk ID, so that a disk that registers again under a new ID keeps its old files. */
    String name(final int chunk, final long extent) {
        return manager + "-" + chunk + "-" + extent;
    }

    private String name(final SegmentRequest request) {
        return name(request.chunk(), request.extent());
    }

    @Override
    public long generation(final SegmentRequest request) throws IOException {
        return files.header(name(request)).generation();
    }

    @Override
    public byte[] read(final SegmentRequest request) throws IOException {
        return files.read(name(request), (int) request.offset(), (int) request.length());
    }

    @Override
    public void write(final SegmentRequest request) throws IOException {
        files.write(name(request), (int) request.offset(), request.data(), header(request));
    }

    @Override
    public void create(final SegmentRequest request) throws IOException {
        // The thick destination of a copy is allocated as its blocks arrive.
        final long thickBytes = request.generation() == 0 ? Math.min(1, request.length()) : request.length();
        files.create(name(request), (int) thickBytes, (int) request.offset(), request.data(), header(request));
    }

    private static SegmentFiles.Header header(final SegmentRequest request) {
        return new SegmentFiles.Header(request.generation(), NO_SHARD);
    }

    @Override
    public void delete(final SegmentRequest request) throws IOException {
        files.delete(name(request));
    }

    @Override
    public List<StoredSegment> list() throws IOException {
        final List<StoredSegment> segments = new ArrayList<>();
        for (final String name : files.names()) {
            if (name.matches(manager + "-\\d+-\\d+")) {
                final String[] ids = name.split("-", -1);
                final long generation = files.header(name).generation();
                segments.add(new StoredSegment(Long.parseLong(ids[2]), Integer.parseInt(ids[1]), generation));
            }
        }
        return segments;
    }

    /** Returns a line with the extent and the index of each shard that was created under this chunk ID. */
    String shardIndexes(final int chunk) throws IOException {
        final StringBuilder lines = new StringBuilder();
        for (final String name : files.names()) {
            final int shard = name.matches(manager + "-" + chunk + "-\\d+")
                    ? files.header(name).shard()
                    : NO_SHARD;
            if (shard != NO_SHARD) {
                lines.append(name.substring(name.lastIndexOf('-') + 1) + " " + shard + "\n");
            }
        }
        return lines.toString();
    }
}
