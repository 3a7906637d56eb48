package io.stowage.agent;

import io.stowage.codecs.wire.MountedFileSystem;
import io.stowage.probe.FileSystemReport;
import java.lang.System.Logger.Level;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Warns while a chunk offers space that this process cannot vouch for, and logs when that begins and ends. Not thread-safe. */
final class SpaceWarnings implements AutoCloseable {
    private final String sizeSetting;
    private final BiConsumer<Level, String> log;
    private @Nullable OfferWatch watch;
    private String memory = "";
    private String sharing = "";

    /** {@code sizeSetting} names the means by which this program's user limits a chunk's size. */
    SpaceWarnings(final String sizeSetting, final BiConsumer<Level, String> log) {
        this.sizeSetting = sizeSetting;
        this.log = log;
    }

    /** Checks the chunk's current offer, and compares it with those to other clusters once in each interval. */
    void poll(
            final SpaceOffer offer,
            final UUID cluster,
            final FileSystemReport mount,
            final long nowNs,
            final long intervalNs) {
        if (watch == null) {
            watch = new OfferWatch();
            memory = memoryWarning(mount);
            if (!memory.isEmpty()) {
                log.accept(Level.WARNING, memory);
            }
        }
        final String before = watch.conflict();
        watch.poll(offer, cluster, nowNs, intervalNs);
        if (!watch.conflict().equals(before)) {
            sharing = sharingWarning(watch.conflict());
            if (sharing.isEmpty()) {
                log.accept(Level.INFO, "the warning about its shared space has ended");
            } else {
                log.accept(Level.WARNING, sharing);
            }
        }
    }

    private static String memoryWarning(final FileSystemReport mount) {
        return MountedFileSystem.isMemory(mount.type())
                ? "it is on " + mount.type() + ", which is memory: a reboot erases its data,"
                        + " and the machine may not have the space that it reports; use a directory on a disk"
                : "";
    }

    private String sharingWarning(final String conflict) {
        return conflict.isEmpty()
                ? ""
                : conflict
                        + ", which serves another cluster or is older than 0.9, so writes can fail in space that Stowage"
                        + " has granted; divide the space with " + sizeSetting;
    }

    /** Returns the current warnings in one line; empty if there are none. */
    String text() {
        return Stream.of(memory, sharing).filter(text -> !text.isEmpty()).collect(Collectors.joining("; also, "));
    }

    /** Withdraws the chunk's offer until the next poll. */
    @Override
    public void close() {
        if (watch != null) {
            watch.close();
            watch = null;
            memory = "";
            sharing = "";
        }
    }
}
