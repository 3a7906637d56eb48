package io.stowage.server.driver;

import io.stowage.server.session.SessionContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The operating system's limits that matter for a server with many sessions. A limit that cannot be read counts as
 * unlimited.
 *
 * @param memoryMaps the maximum number of memory mappings.
 * @param openFiles the maximum number of file descriptors.
 * @param receiveBufferBytes the maximum size of a socket's receive buffer.
 */
public record SystemLimits(long memoryMaps, long openFiles, long receiveBufferBytes) {
    /** Memory mappings per session: the buffers of its two streams, each mapped by the driver and by its client. */
    private static final int MAPS_PER_SESSION = 4;

    /** File descriptors per session: its socket and the files of its two stream buffers. */
    private static final int FILES_PER_SESSION = 3;

    /**
     * Receive buffer for the heartbeats that a session sends in the 10 ms that the driver may be busy. There are ten
     * per second, and the kernel charges 768 bytes for each against twice the configured limit.
     */
    private static final int BUFFER_BYTES_PER_SESSION = 39;

    /** An allowance for the mappings and files of the JVM, the journal and snapshots. */
    private static final int BASE_ALLOWANCE = 4_096;

    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final Path PROC = Path.of("/proc");
    private static final String OPEN_FILES = "Max open files";

    /** Reads the limits of this process. */
    public static SystemLimits read() {
        return read(PROC);
    }

    static SystemLimits read(final Path proc) {
        return new SystemLimits(
                number(text(proc.resolve("sys/vm/max_map_count"))),
                text(proc.resolve("self/limits"))
                        .lines()
                        .filter(line -> line.startsWith(OPEN_FILES))
                        .mapToLong(line -> number(line.substring(OPEN_FILES.length())))
                        .findFirst()
                        .orElse(UNLIMITED),
                number(text(proc.resolve("sys/net/core/rmem_max"))));
    }

    /** Returns the number of memory mappings that a server needs for the given number of sessions. */
    public static long memoryMapsFor(final int sessionCount) {
        return BASE_ALLOWANCE + (long) MAPS_PER_SESSION * sessionCount;
    }

    /**
     * Returns a warning for each limit that is too low for the maximum number of sessions, with the command that raises
     * it.
     */
    public List<String> warnings(final SessionContext sessions) {
        final List<String> warnings = new ArrayList<>();
        final String what = " for " + sessions.maxSessions() + " sessions (session.max-sessions)";
        final long maps = memoryMapsFor(sessions.maxSessions());
        if (memoryMaps < maps) {
            warnings.add("vm.max_map_count is " + memoryMaps + ", and should be " + maps + what
                    + ": sysctl -w vm.max_map_count=" + maps + ", and the same in /etc/sysctl.d");
        }
        final long files = BASE_ALLOWANCE + (long) FILES_PER_SESSION * sessions.maxSessions();
        if (openFiles < files) {
            warnings.add("this process may open " + openFiles + " files, and should be allowed " + files + what
                    + ": LimitNOFILE=" + files + " in its systemd unit, or ulimit -n " + files);
        }
        if (receiveBufferBytes < (long) BUFFER_BYTES_PER_SESSION * sessions.maxSessions()) {
            warnings.add("net.core.rmem_max is " + receiveBufferBytes + ", and should be "
                    + CrowdedDriver.RECEIVE_BUFFER_BYTES + what + ": sysctl -w net.core.rmem_max="
                    + CrowdedDriver.RECEIVE_BUFFER_BYTES + ", and the same in /etc/sysctl.d");
        }
        return warnings;
    }

    /**
     * Returns a file's text, or an empty string if it is unreadable. It needs a buffer, because the kernel returns a
     * sysctl value only to the first read, however short.
     */
    private static String text(final Path file) {
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.US_ASCII)) {
            return reader.readAllAsString();
        } catch (final IOException unreadable) {
            return "";
        }
    }

    /** Parses the first word of the text. Anything but a number counts as unlimited. */
    private static long number(final String text) {
        try {
            return Long.parseLong(text.strip().split("\\s+", 2)[0]);
        } catch (final NumberFormatException unlimited) {
            return UNLIMITED;
        }
    }
}
