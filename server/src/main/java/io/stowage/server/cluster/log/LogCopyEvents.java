package io.stowage.server.cluster.log;

import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.EventCode;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the source member and the failures of a log copy. Confined to the copying thread. */
final class LogCopyEvents implements ClusterBackupEventsListener {
    /**
     * Rejections before the secret counts as wrong. Two copies that authenticate simultaneously may be confused with
     * each other once or twice.
     */
    private static final int MAX_REFUSALS = 3;

    /** Aeron's backup reports the event's code only by its name, in a message. */
    private static final String REFUSED = EventCode.AUTHENTICATION_REJECTED.name();

    private final BooleanSupplier admitsSnapshot;
    private @Nullable ClusterMember source;
    private List<String> otherArchives = List.of();
    private int refusals;
    private String lastFailure = "";

    LogCopyEvents(final BooleanSupplier admitsSnapshot) {
        this.admitsSnapshot = admitsSnapshot;
    }

    @Override
    public void onBackupQuery() {}

    @Override
    public void onPossibleFailure(final Exception ex) {
        lastFailure = ex.getMessage() == null ? ex.toString() : ex.getMessage();
        if (lastFailure.contains(REFUSED)) {
            refusals++;
        }
    }

    @Override
    public void onBackupResponse(
            final ClusterMember[] clusterMembers,
            final ClusterMember logSourceMember,
            final List<RecordingLog.Snapshot> snapshotsToRetrieve) {
        source = logSourceMember;
        otherArchives = Stream.of(clusterMembers)
                .filter(member -> member.id() != logSourceMember.id())
                .map(ClusterMember::archiveEndpoint)
                .toList();
        refusals = 0;
        if (!snapshotsToRetrieve.isEmpty() && !admitsSnapshot.getAsBoolean()) {
            snapshotsToRetrieve.clear();
        }
    }

    @Override
    public void onUpdatedRecordingLog(
            final RecordingLog recordingLog, final List<RecordingLog.Snapshot> snapshotsRetrieved) {}

    @Override
    public void onLiveLogProgress(final long recordingId, final long recordingPosCounterId, final long logPosition) {}

    boolean isRefused() {
        return refusals >= MAX_REFUSALS;
    }

    /**
     * Returns the message of the copy's last failure, even if it has recovered since, or an empty string if there was
     * none.
     */
    String lastFailure() {
        return lastFailure;
    }

    /** Returns the archive {@code host:port} of each member except the source. */
    List<String> otherArchives() {
        return otherArchives;
    }

    int sourceMember() {
        return source == null ? -1 : source.id();
    }

    /**
     * Returns the archive {@code host:port} of the member last chosen as the copy's source. Throws if no member has
     * replied yet.
     */
    String sourceArchive() {
        return Objects.requireNonNull(source).archiveEndpoint();
    }
}
