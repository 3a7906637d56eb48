package io.stowage.server.cluster.log;

import io.aeron.cluster.ClusterTool;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.stowage.server.lifecycle.ServerException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** Makes all members take a snapshot, given the data directory of the leader, which runs on this machine. */
public final class LeaderSnapshot {
    private static final long TIMEOUT_S = 60;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Matches the output of Aeron's cluster tool when another snapshot is in progress or has been requested. */
    private static final Pattern UNDER_WAY = Pattern.compile("consensus module is SNAPSHOT|Failed to apply SNAPSHOT");

    private LeaderSnapshot() {}

    /**
     * Takes a snapshot on all members and waits for it. If one is in progress, waits up to 60 seconds to take another,
     * because that one may lack the latest commands. Throws on failure.
     *
     * @param member the leader's data directory.
     */
    public static void take(final Path member) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (!tryToTake(member)) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new ServerException("another snapshot is still in progress after " + TIMEOUT_S
                        + " s; check the log of the member in " + member + ", and try again");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /**
     * Takes a snapshot through the leader whose data directory is {@code member}. Returns false if another is in
     * progress, and throws on any other failure.
     */
    private static boolean tryToTake(final Path member) {
        final long before = newest(member);
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        if (!ClusterTool.snapshot(
                member.resolve("cluster").toFile(), new PrintStream(output, true, StandardCharsets.UTF_8))) {
            final String why = output.toString(StandardCharsets.UTF_8).strip().replace('\n', ' ');
            if (UNDER_WAY.matcher(why).find()) {
                return false;
            }
            throw new ServerException("the snapshot was not made: " + why);
        }
        // The control toggle that Aeron's tool waits for is also reset after a failed snapshot.
        if (newest(member) <= before) {
            throw new ServerException("the leader could not save its state; check the log of the member in " + member
                    + " and its free disk space, then try again");
        }
        return true;
    }

    /** Returns the log position of the newest snapshot in the data directory {@code member}, or -1 if there is none. */
    private static long newest(final Path member) {
        try (RecordingLog recordings =
                new RecordingLog(member.resolve("cluster").toFile(), false)) {
            final RecordingLog.Entry entry = recordings.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            return entry == null ? -1 : entry.logPosition;
        }
    }
}
