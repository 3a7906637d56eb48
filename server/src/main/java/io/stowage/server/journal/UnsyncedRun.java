package io.stowage.server.journal;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The marker file {@code journal/unsynced}, which exists from when a server starts to write without flushing
 * ({@link SyncLevel#PROCESS}) until all of that is flushed. It lets recovery distinguish the holes of a power cut from
 * damage to durable data, whatever the setting at the next start.
 *
 * @param position the log position where unflushed writing began; everything before is durable.
 * @param bootId the boot ID of the kernel whose page cache held the rest; empty if the system has none.
 */
record UnsyncedRun(long position, String bootId) {
    private static final Pattern CONTENT = Pattern.compile("(\\d{1,18}) (\\S*)\n");

    /**
     * Reads the file, or returns null if it is missing. A damaged file counts as missing, so that it cannot excuse
     * damage to the journal.
     */
    static @Nullable UnsyncedRun read(final Path directory) throws IOException {
        if (!Files.exists(file(directory))) {
            return null;
        }
        final Matcher content = CONTENT.matcher(Files.readString(file(directory), StandardCharsets.ISO_8859_1));
        return content.matches() ? new UnsyncedRun(Long.parseLong(content.group(1)), content.group(2)) : null;
    }

    static void begin(final Path directory, final long position) throws IOException {
        DurableFiles.replace(file(directory), position + " " + currentBootId() + "\n");
    }

    /**
     * Deletes the marker that says that the journal may have unflushed data. Call only when the whole journal is
     * flushed.
     */
    static void end(final Path directory) {
        try {
            if (Files.deleteIfExists(file(directory))) {
                JournalFiles.forceDirectory(JournalFiles.journalDirectory(directory));
            }
        } catch (final IOException ex) {
            throw new JournalException(file(directory) + " cannot be deleted (" + ex + "); check the disk", ex);
        }
    }

    /**
     * Returns whether the machine has rebooted since unflushed writing began, so that the last entries may be lost
     * without a trace.
     */
    boolean isOfEarlierBoot() {
        return !bootId.equals(currentBootId());
    }

    private static String currentBootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (final IOException notLinux) {
            return "";
        }
    }

    private static Path file(final Path directory) {
        return JournalFiles.journalDirectory(directory).resolve("unsynced");
    }
}
