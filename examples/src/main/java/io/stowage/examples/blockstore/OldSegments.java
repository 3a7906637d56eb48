package io.stowage.examples.blockstore;

import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and deletes the segments that releases up to 0.8 have left in a tier. Each is a file {@code MANAGER-CHUNK-EXTENT} in
 * {@code thick} or {@code thin}. It has a packed {@link SegmentVersion} and then the data, without checksums.
 */
record OldSegments(Path disk, Tier tier) {
    private static final Pattern NAME = Pattern.compile("(\\d{1,10})-(\\d{1,10})-(\\d{1,19})");
    private static final int HEADER_BYTES = Long.BYTES;
    private static final long THIN_BLOCK_BYTES = 256 << 10;

    /** If a segment has both files, those releases served the first. */
    private static final List<String> PROVISIONS = List.of("thick", "thin");

    /** @param thickBytes 0 for a thin segment. */
    record Segment(Path file, long dataBytes, long thickBytes) {
        SegmentVersion version() throws IOException {
            try (InputStream in = Files.newInputStream(file)) {
                final byte[] header = in.readNBytes(HEADER_BYTES);
                return SegmentVersion.unpack(
                        header.length < HEADER_BYTES
                                ? 0
                                : ByteBuffer.wrap(header).getLong());
            }
        }

        InputStream openAt(final long offset) throws IOException {
            return Channels.newInputStream(FileChannel.open(file).position(HEADER_BYTES + Math.min(offset, dataBytes)));
        }
    }

    /** Returns null if the segment has no old file. */
    @Nullable
    Segment find(final SegmentAddress address) throws IOException {
        for (final String provision : PROVISIONS) {
            final Path file = file(provision, address);
            // Unlike !exists, this does not take a failing disk for an empty one.
            if (!Files.notExists(file)) {
                final long dataBytes = Math.max(0, Files.size(file) - HEADER_BYTES);
                return new Segment(file, dataBytes, provision.equals("thick") ? Math.max(1, dataBytes) : 0);
            }
        }
        return null;
    }

    Set<SegmentAddress> list() throws IOException {
        final Set<SegmentAddress> addresses = new LinkedHashSet<>();
        for (final String provision : PROVISIONS) {
            try (DirectoryStream<Path> files =
                    Files.newDirectoryStream(directory().resolve(provision))) {
                for (final Path file : files) {
                    final Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
                    if (name.matches()) {
                        final int manager = Integer.parseInt(name.group(1));
                        final int chunk = Integer.parseInt(name.group(2));
                        addresses.add(new SegmentAddress(manager, chunk, tier, Long.parseLong(name.group(3))));
                    }
                }
            } catch (final NoSuchFileException _) {
                // No segment had this provision.
            } catch (final DirectoryIteratorException failure) {
                throw new IOException("cannot list " + directory().resolve(provision), failure);
            }
        }
        return addresses;
    }

    /** Deletes a segment durably. The file that is served goes last, so that the other never takes its place. */
    void delete(final SegmentAddress address) throws IOException {
        for (final String provision : PROVISIONS.reversed()) {
            if (!Files.notExists(file(provision, address))) {
                Files.delete(file(provision, address));
                DurableFiles.forceDirectory(directory().resolve(provision));
            }
        }
    }

    /** Deletes what an interrupted creation has left, which can be as large as a segment. */
    void deleteUnfinished() throws IOException {
        Files.deleteIfExists(directory().resolve("next"));
    }

    long thinBytes() {
        return Stream.ofNullable(directory().resolve("thin").toFile().listFiles())
                .flatMap(Stream::of)
                .mapToLong(File::length)
                .map(bytes -> Math.ceilDiv(bytes - HEADER_BYTES, THIN_BLOCK_BYTES) * THIN_BLOCK_BYTES)
                .sum();
    }

    private Path file(final String provision, final SegmentAddress address) {
        return directory().resolve(provision, address.manager() + "-" + address.chunk() + "-" + address.extent());
    }

    private Path directory() {
        return tier == Tier.PERFORMANCE ? disk.resolve("fast") : disk;
    }
}
