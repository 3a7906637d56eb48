package io.stowage.client.space;

import java.util.concurrent.TimeUnit;

/**
 * The intervals, timeouts and size limits of an {@link ExtentProtocol}, with fluent setters. Set them before creating
 * the protocol, and do not change them afterwards.
 */
public final class ExtentSettings {
    /** Default of {@link #requestTimeoutNs}: 5 s. */
    public static final long REQUEST_TIMEOUT_DEFAULT_NS = TimeUnit.SECONDS.toNanos(5);

    /** Default of {@link #reportIntervalNs}: 60 s. */
    public static final long REPORT_INTERVAL_DEFAULT_NS = TimeUnit.SECONDS.toNanos(60);

    /** Default of {@link #heartbeatIntervalNs}: 1 s. */
    public static final long HEARTBEAT_INTERVAL_DEFAULT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Default of {@link #retryDelayNs}: 50 ms. */
    public static final long RETRY_DELAY_DEFAULT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Default of {@link #maxRetryDelayNs}: 5 s. */
    public static final long MAX_RETRY_DELAY_DEFAULT_NS = TimeUnit.SECONDS.toNanos(5);

    /** Default of {@link #maxRequestsInFlight}. */
    public static final int MAX_REQUESTS_IN_FLIGHT_DEFAULT = 1024;

    /** Default of {@link #maxItemsPerRequest}. */
    public static final int MAX_ITEMS_PER_REQUEST_DEFAULT = 256;

    /** Default of {@link #maxRowsPerMessage}. */
    public static final int MAX_ROWS_PER_MESSAGE_DEFAULT = 512;

    /** Default of {@link #maxQueuedDeltas}. */
    public static final int MAX_QUEUED_DELTAS_DEFAULT = 4096;

    /** Default of {@link #maxDeltasInFlight}. */
    public static final int MAX_DELTAS_IN_FLIGHT_DEFAULT = 16;

    private long requestTimeoutNs = REQUEST_TIMEOUT_DEFAULT_NS;
    private long reportIntervalNs = REPORT_INTERVAL_DEFAULT_NS;
    private long heartbeatIntervalNs = HEARTBEAT_INTERVAL_DEFAULT_NS;
    private long retryDelayNs = RETRY_DELAY_DEFAULT_NS;
    private long maxRetryDelayNs = MAX_RETRY_DELAY_DEFAULT_NS;
    private int maxRequestsInFlight = MAX_REQUESTS_IN_FLIGHT_DEFAULT;
    private int maxItemsPerRequest = MAX_ITEMS_PER_REQUEST_DEFAULT;
    private int maxRowsPerMessage = MAX_ROWS_PER_MESSAGE_DEFAULT;
    private int maxQueuedDeltas = MAX_QUEUED_DELTAS_DEFAULT;
    private int maxDeltasInFlight = MAX_DELTAS_IN_FLIGHT_DEFAULT;
    private long capabilities;

    /** Creates settings with default values. */
    public ExtentSettings() {}

    /**
     * Sets the time after which an unanswered request ends with an unknown outcome. A space report gets this time for
     * every 4,096 rows, up to 24 times.
     *
     * @param timeoutNs the timeout in nanoseconds.
     * @return these settings.
     */
    public ExtentSettings requestTimeoutNs(final long timeoutNs) {
        requestTimeoutNs = timeoutNs;
        return this;
    }

    /** {@return the time after which an unanswered request ends with an unknown outcome, in nanoseconds} */
    public long requestTimeoutNs() {
        return requestTimeoutNs;
    }

    /**
     * Sets the interval between space reports. A periodic report is skipped if nothing has changed.
     *
     * @param intervalNs the interval in nanoseconds; 0 to report only on demand.
     * @return these settings.
     */
    public ExtentSettings reportIntervalNs(final long intervalNs) {
        reportIntervalNs = intervalNs;
        return this;
    }

    /** {@return the interval between space reports in nanoseconds, or 0 if they are sent only on demand} */
    public long reportIntervalNs() {
        return reportIntervalNs;
    }

    /**
     * Sets the interval between heartbeats. Regardless of this setting, at least three are sent per
     * {@code EM_SESSION_TIMEOUT_MS} while slots are held.
     *
     * @param intervalNs the interval in nanoseconds; 0 to disable periodic heartbeats.
     * @return these settings.
     */
    public ExtentSettings heartbeatIntervalNs(final long intervalNs) {
        heartbeatIntervalNs = intervalNs;
        return this;
    }

    /** {@return the interval between heartbeats in nanoseconds, or 0 if periodic heartbeats are disabled} */
    public long heartbeatIntervalNs() {
        return heartbeatIntervalNs;
    }

    /**
     * Sets the initial delay before a refused or unanswered registration or space report is retried. It doubles after
     * each failure, up to {@link #maxRetryDelayNs}.
     *
     * @param delayNs the delay in nanoseconds.
     * @return these settings.
     */
    public ExtentSettings retryDelayNs(final long delayNs) {
        retryDelayNs = delayNs;
        return this;
    }

    /**
     * {@return the initial delay before a refused or unanswered registration or space report is retried, in
     * nanoseconds}
     */
    public long retryDelayNs() {
        return retryDelayNs;
    }

    /**
     * Sets the maximum delay between retries of a failed registration or space report.
     *
     * @param delayNs the delay in nanoseconds.
     * @return these settings.
     */
    public ExtentSettings maxRetryDelayNs(final long delayNs) {
        maxRetryDelayNs = delayNs;
        return this;
    }

    /** {@return the maximum delay between retries of a failed registration or space report, in nanoseconds} */
    public long maxRetryDelayNs() {
        return maxRetryDelayNs;
    }

    /**
     * Sets how many reservation and release requests may await a reply, or the application's deferred decision about
     * it.
     *
     * @param count the limit, from 1 to 1,048,576.
     * @return these settings.
     */
    public ExtentSettings maxRequestsInFlight(final int count) {
        maxRequestsInFlight = count;
        return this;
    }

    /**
     * {@return how many reservation and release requests may await a reply, or the application's deferred decision
     * about it}
     */
    public int maxRequestsInFlight() {
        return maxRequestsInFlight;
    }

    /**
     * Sets the maximum number of items in one request.
     *
     * @param count the limit, from 1 to 16,384; the server also has a limit of its own.
     * @return these settings.
     */
    public ExtentSettings maxItemsPerRequest(final int count) {
        maxItemsPerRequest = count;
        return this;
    }

    /** {@return the maximum number of items in one request} */
    public int maxItemsPerRequest() {
        return maxItemsPerRequest;
    }

    /**
     * Sets the maximum number of rows in one report fragment or delta message. The channel's maximum frame length may
     * impose a lower limit.
     *
     * @param count the limit, from 1 to 16,384.
     * @return these settings.
     */
    public ExtentSettings maxRowsPerMessage(final int count) {
        maxRowsPerMessage = count;
        return this;
    }

    /** {@return the maximum number of rows in one report fragment or delta message} */
    public int maxRowsPerMessage() {
        return maxRowsPerMessage;
    }

    /**
     * Sets how many changes to reported segments may be queued as deltas. If the queue overflows, a full report is sent
     * instead.
     *
     * @param count the limit, from 1 to 1,048,576.
     * @return these settings.
     */
    public ExtentSettings maxQueuedDeltas(final int count) {
        maxQueuedDeltas = count;
        return this;
    }

    /**
     * {@return how many changes may be queued as deltas (corrections to the last space report) before a full report is
     * sent instead}
     */
    public int maxQueuedDeltas() {
        return maxQueuedDeltas;
    }

    /**
     * Sets the maximum number of unanswered delta messages (corrections to the last space report). They do not count
     * towards {@link #maxRequestsInFlight}.
     *
     * @param count the limit, from 1 to 65,536.
     * @return these settings.
     */
    public ExtentSettings maxDeltasInFlight(final int count) {
        maxDeltasInFlight = count;
        return this;
    }

    /** {@return the maximum number of unanswered delta messages (corrections to the last space report)} */
    public int maxDeltasInFlight() {
        return maxDeltasInFlight;
    }

    /**
     * Sets the features that this extent manager's software supports.
     *
     * @param bits a bit mask with one bit for each capability.
     * @return these settings.
     */
    public ExtentSettings capabilities(final long bits) {
        capabilities = bits;
        return this;
    }

    /** {@return the bit mask of features that this extent manager's software supports} */
    public long capabilities() {
        return capabilities;
    }

    /**
     * Checks that all values are within their ranges.
     *
     * @return these settings.
     * @throws IllegalArgumentException for the first value that is out of range.
     */
    ExtentSettings validate() {
        require(requestTimeoutNs > 0, "requestTimeoutNs", requestTimeoutNs);
        require(reportIntervalNs >= 0, "reportIntervalNs", reportIntervalNs);
        require(heartbeatIntervalNs >= 0, "heartbeatIntervalNs", heartbeatIntervalNs);
        require(retryDelayNs > 0, "retryDelayNs", retryDelayNs);
        require(maxRetryDelayNs >= retryDelayNs, "maxRetryDelayNs", maxRetryDelayNs);
        require(maxRequestsInFlight > 0 && maxRequestsInFlight <= 1 << 20, "maxRequestsInFlight", maxRequestsInFlight);
        require(maxItemsPerRequest > 0 && maxItemsPerRequest <= 16_384, "maxItemsPerRequest", maxItemsPerRequest);
        require(maxRowsPerMessage > 0 && maxRowsPerMessage <= 16_384, "maxRowsPerMessage", maxRowsPerMessage);
        require(maxQueuedDeltas > 0 && maxQueuedDeltas <= 1 << 20, "maxQueuedDeltas", maxQueuedDeltas);
        require(maxDeltasInFlight > 0 && maxDeltasInFlight <= 1 << 16, "maxDeltasInFlight", maxDeltasInFlight);
        return this;
    }

    private static void require(final boolean condition, final String name, final long value) {
        if (!condition) {
            throw new IllegalArgumentException(name + " is out of range: " + value + "; see ExtentSettings." + name);
        }
    }
}
