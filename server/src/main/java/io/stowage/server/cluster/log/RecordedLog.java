package io.stowage.server.cluster.log;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.wire.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The range of the replicated log that one archive holds. Positions are byte positions in Aeron Cluster's log.
 *
 * @param recordingId the log's recording in that archive, or {@link #NO_RECORDING}.
 * @param start the first retained position.
 * @param end the recorded position, which may be beyond the commit position.
 * @param termLength the Aeron term length, in bytes.
 * @param segmentLength the length of each file, in bytes.
 */
public record RecordedLog(long recordingId, long start, long end, int termLength, int segmentLength) {
    /** The recording ID of an archive that holds no log. */
    public static final long NO_RECORDING = -1;

    private static final RecordedLog NONE = new RecordedLog(NO_RECORDING, 0, 0, 0, 0);

    /** Returns the range of a member's log, or null if its archive does not reply or refuses the request. */
    public static @Nullable RecordedLog query(final AeronArchive.Context member) {
        try (AeronArchive archive = AeronArchive.connect(member)) {
            return in(archive);
        } catch (final AeronException noAnswer) {
            return null;
        }
    }

    /** Returns whether a member's archive replies, even if only to reject the request. */
    public static boolean isReachable(final AeronArchive.Context member) {
        try (AeronArchive archive = AeronArchive.connect(member)) {
            return archive.state() != AeronArchive.State.CLOSED;
        } catch (final ArchiveException refused) {
            return true;
        } catch (final AeronException noAnswer) {
            return false;
        }
    }

    /** Returns whether a member's archive replies and rejects the credentials. */
    public static boolean rejects(final AeronArchive.Context member) {
        try {
            AeronArchive.connect(member).close();
            return false;
        } catch (final AeronException e) {
            return e instanceof ArchiveException refused
                    && refused.errorCode() == ArchiveException.AUTHENTICATION_REJECTED;
        }
    }

    /** Returns the settings for connecting to a member's archive from {@code host}, this machine's address. */
    public static AeronArchive.Context remoteContext(
            final String aeronDirectoryName, final String archiveEndpoint, final String host, final long timeoutNs) {
        return new AeronArchive.Context()
                .controlMtuLength(Protocol.MTU_LENGTH)
                .aeronDirectoryName(aeronDirectoryName)
                .controlRequestChannel("aeron:udp?endpoint=" + archiveEndpoint)
                .controlResponseChannel("aeron:udp?endpoint=" + host + ":0")
                .messageTimeoutNs(timeoutNs)
                .errorHandler(alsoThrown -> {});
    }

    /**
     * Returns the settings for connecting to an archive in this process. For a member's archive, the caller must add
     * credentials.
     */
    public static AeronArchive.Context localContext(final String aeronDirectoryName) {
        return new AeronArchive.Context()
                .aeronDirectoryName(aeronDirectoryName)
                .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .controlResponseChannel(AeronArchive.Configuration.localControlChannel())
                .messageTimeoutNs(TimeUnit.SECONDS.toNanos(10))
                .errorHandler(alsoThrown -> {});
    }

    /**
     * Returns the range of the newest recording of the replicated log in an archive; earlier recordings were abandoned.
     * If there is none, the result's ID is {@link #NO_RECORDING}.
     */
    public static RecordedLog in(final AeronArchive archive) {
        final List<RecordedLog> found = new ArrayList<>();
        archive.listRecordings(
                0, Integer.MAX_VALUE, (_, _, id, _, _, start, stop, _, segment, term, _, _, stream, _, _, _) -> {
                    if (stream == ConsensusModule.Configuration.logStreamId()) {
                        found.add(new RecordedLog(id, start, stop, term, segment));
                    }
                });
        if (found.isEmpty()) {
            return NONE;
        }
        final RecordedLog last = found.getLast();
        final long end = last.end < 0 ? archive.getRecordingPosition(last.recordingId) : last.end;
        return new RecordedLog(last.recordingId, last.start, end, last.termLength, last.segmentLength);
    }

    /** Returns the first position of the file that contains the given position. */
    long segmentBase(final long position) {
        return AeronArchive.segmentFileBasePosition(start, Math.max(start, position), termLength, segmentLength);
    }
}
