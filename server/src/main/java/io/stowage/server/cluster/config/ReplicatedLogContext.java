package io.stowage.server.cluster.config;

import io.aeron.logbuffer.FrameDescriptor;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.host.HostContext;
import org.agrona.BitUtil;
import org.slf4j.LoggerFactory;

/**
 * The settings for transmitting and retaining the replicated log: the {@code cluster.log-*} keys, which {@link Key}
 * documents.
 */
public final class ReplicatedLogContext {
    private static final int HEADERS_BYTES = 1 << 10;
    private static final int TERM_SHARE_OF_MESSAGE = 8;

    private final HostConfig config;
    private volatile int recordedTermLength;

    ReplicatedLogContext(final HostConfig config) {
        this.config = config;
    }

    public ReplicatedLogContext termLength(final int value) {
        config.set(Key.CLUSTER_LOG_TERM_BYTES, value);
        return this;
    }

    /** Returns the setting, which applies only to a new log. */
    public int termLength() {
        return config.smallNumber(Key.CLUSTER_LOG_TERM_BYTES);
    }

    /** Sets the term length of the existing log. Aeron keeps it for the life of a cluster, and ignores the setting. */
    public void recordedTermLength(final int value) {
        if (value != recordedTermLength && value != termLength()) {
            LoggerFactory.getLogger(ReplicatedLogContext.class)
                    .warn(
                            "cluster.log-term-bytes is {}, but the log keeps the {} with which it was created, so commands"
                                    + " are limited to {} bytes; set it to that length, or restore a backup into a new cluster",
                            termLength(),
                            value,
                            maxMessageBytes(value));
        }
        recordedTermLength = value;
    }

    /** Returns the term length of the existing log, or the setting if there is none. */
    public int effectiveTermLength() {
        return recordedTermLength == 0 ? termLength() : recordedTermLength;
    }

    public ReplicatedLogContext segmentBytes(final int value) {
        config.set(Key.CLUSTER_LOG_SEGMENT_BYTES, value);
        return this;
    }

    public int segmentBytes() {
        return config.smallNumber(Key.CLUSTER_LOG_SEGMENT_BYTES);
    }

    public long keepBytes() {
        return config.number(Key.CLUSTER_LOG_KEEP_BYTES);
    }

    public long earlySnapshotBytes() {
        return config.number(Key.CLUSTER_LOG_EARLY_SNAPSHOT_BYTES);
    }

    /**
     * Returns the length in bytes of the longest message that fits into the log: an eighth of an Aeron term buffer, at
     * most 16 MiB, less headers.
     */
    public int maxMessageBytes() {
        return maxMessageBytes(effectiveTermLength());
    }

    private static int maxMessageBytes(final int termLength) {
        return Math.min(termLength / TERM_SHARE_OF_MESSAGE, FrameDescriptor.MAX_MESSAGE_LENGTH) - HEADERS_BYTES;
    }

    void conclude(final int driverTermLength) {
        HostContext.require(
                BitUtil.isPowerOfTwo(segmentBytes()) && segmentBytes() >= Math.max(termLength(), driverTermLength),
                "segmentBytes of the log must be a power of two, at least its termLength (" + termLength()
                        + ") and the driver's termBufferLength (" + driverTermLength + "): " + segmentBytes());
    }
}
