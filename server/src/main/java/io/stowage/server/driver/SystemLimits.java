package io.stowage.server.driver;

import io.stowage.server.CrowdedDriver;
import io.stowage.server.session.SessionContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What the system allows this process, of which many sessions need much. What cannot be read counts as unlimited.
 *
 * @param memoryMaps         files that it may map.
 * @param openFiles          descriptors that it may have.
 * @param receiveBufferBytes that may wait at a socket.
 */
public record SystemLimits(long memoryMaps, long openFiles, long receiveBufferBytes) {
    /** Buffers of a session's two streams, each mapped by the driver and by its client. */
    private static final int MAPS_OF_A_SESSION = 4;

    /** Its socket, and what its buffers are mapped from. */
    private static final int FILES_OF_A_SESSION = 3;

    /**
     * Heartbeats of a session in ten milliseconds, for which the driver may be busy elsewhere: ten a second, of which the kernel charges each with
     * 768 bytes, against twice the limit.
     */
    private static final int BUFFER_BYTES_OF_A_SESSION = 39;

    /** Of the virtual machine, the journal, snapshots. */
    private static final int OTHERS = 4_096;

    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final Path PROC = Path.of("/proc");
    private static final String OPEN_FILES = "Max open files";

    /** Those of this process. */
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

    /** How many files a server must be allowed to map for so many sessions. */
    public static long memoryMapsFor(final int sessionCount) {
        return OTHERS + (long) MAPS_OF_A_SESSION * sessionCount;
    }

    /** Which of them are too low for as many sessions as may be open: a sentence for each, with the command that raises it. */
    public List<String> warnings(final SessionContext sessions) {
        final List<String> warnings = new ArrayList<>();
        final String what = " for " + sessions.maxSessions() + " sessions (session.max-sessions)";
        final long maps = memoryMapsFor(sessions.maxSessions());
        if (memoryMaps < maps) {
            warnings.add("vm.max_map_count is " + memoryMaps + ", and should be " + maps + what
                    + ": sysctl -w vm.max_map_count=" + maps + ", and the same in /etc/sysctl.d");
        }
        final long files = OTHERS + (long) FILES_OF_A_SESSION * sessions.maxSessions();
        if (openFiles < files) {
            warnings.add("this process may open " + openFiles + " files, and should be allowed " + files + what
                    + ": LimitNOFILE=" + files + " in its systemd unit, or ulimit -n " + files);
        }
        if (receiveBufferBytes < (long) BUFFER_BYTES_OF_A_SESSION * sessions.maxSessions()) {
            warnings.add("net.core.rmem_max is " + receiveBufferBytes + ", and should be "
                    + CrowdedDriver.RECEIVE_BUFFER_BYTES + what + ": sysctl -w net.core.rmem_max="
                    + CrowdedDriver.RECEIVE_BUFFER_BYTES + ", and the same in /etc/sysctl.d");
        }
        return warnings;
    }

    /** Read through a buffer: the kernel gives a setting to the first read alone, however little that asks for. */
    private static String text(final Path file) {
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.US_ASCII)) {
            return reader.readAllAsString();
        } catch (final IOException unreadable) {
            return "";
        }
    }

    /** The first one of a line. */
    private static long number(final String text) {
        try {
            return Long.parseLong(text.strip().split("\\s+", 2)[0]);
        } catch (final NumberFormatException unlimited) {
            return UNLIMITED;
        }
    }
}
