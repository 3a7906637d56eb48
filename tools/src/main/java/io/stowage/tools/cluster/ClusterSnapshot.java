package io.stowage.tools.cluster;

import io.aeron.cluster.ClusterTool;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.stowage.common.text.ToolException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;

/** All members save their state at the same position. */
@Command(
        name = "snapshot",
        description = {
            "Take a snapshot on all members, so that a restart replays less of the log.",
            "Run this on the leader's machine."
        })
final class ClusterSnapshot extends LocalMembersCommand {
    private static final long PATIENCE_S = 60;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** What Aeron's tool says of a snapshot that has begun, and of one that was only asked for. */
    private static final Pattern UNDER_WAY = Pattern.compile("consensus module is SNAPSHOT|Failed to apply SNAPSHOT");

    ClusterSnapshot() {}

    @Override
    public void run() {
        final List<Path> members = members();
        for (final Path member : members) {
            final MembersView view = MembersView.ask(List.of(member));
            if (view != null && view.isByTheLeader()) {
                take(member);
                return;
            }
        }
        final MembersView view = view();
        throw new ToolException(
                view.leader() < 0
                        ? "no member leads at the moment; try again once 'stowage cluster status' shows a leader"
                        : "the leader, member " + view.leader() + ", is not on this machine; run this on its machine");
    }

    /** A snapshot that is under way may lack what was done just before this command: another one follows it. */
    private void take(final Path member) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!tryToTake(member)) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new ToolException("another snapshot is still in progress after " + PATIENCE_S
                        + " s; check the log of the member in " + member + ", and try again");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        terminal().line("snapshot requested on all members and completed on the leader");
    }

    /** False where another one is under way. */
    private static boolean tryToTake(final Path member) {
        final long before = newest(member);
        final ByteArrayOutputStream words = new ByteArrayOutputStream();
        if (!ClusterTool.snapshot(
                MembersView.clusterDirectory(member), new PrintStream(words, true, StandardCharsets.UTF_8))) {
            final String why = words.toString(StandardCharsets.UTF_8).strip().replace('\n', ' ');
            if (UNDER_WAY.matcher(why).find()) {
                return false;
            }
            throw new ToolException("the snapshot was not made: " + why);
        }
        // The toggle that Aeron's tool waits for falls back after a snapshot that failed too.
        if (newest(member) <= before) {
            throw new ToolException("the leader could not save its state; check the log of the member in " + member
                    + " and its free disk space, then try again");
        }
        return true;
    }

    /** Position of the leader's newest snapshot; -1: none. */
    private static long newest(final Path member) {
        try (RecordingLog recordings = new RecordingLog(MembersView.clusterDirectory(member), false)) {
            final RecordingLog.Entry entry = recordings.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            return entry == null ? -1 : entry.logPosition;
        }
    }
}
