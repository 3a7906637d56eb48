package io.stowage.client.blocking.internal;

import io.stowage.codecs.RebuildLimit;

/** Words the remedy for each limit of a rebuild. The command line, the console and the HTTPS API all use it. */
public final class RebuildLimitText {
    private RebuildLimitText() {}

    /**
     * Returns what makes a rebuild faster. The wording may change between versions.
     *
     * @param limit what limits the rebuild.
     * @return the advice; empty if nothing waits, or the cause is not known.
     */
    public static String remedy(final RebuildLimit limit) {
        return switch (limit) {
            case DISK_SLOTS ->
                "raise REPOSITION_LIMIT_PER_CHUNK if the disks are not busy; otherwise only more or faster disks help";
            case NODE_LINK ->
                "if the links are saturated, check their speed, or add faster links or more nodes; if they are not, the nodes' disks or daemons are too slow for them";
            case RATE_CAP -> "raise or reset COPY_BYTES_PER_SECOND_PER_NODE, if the users can spare the bandwidth";
            case SPACE ->
                "add chunks in a failure domain that the extents do not use yet, free space, or bring back unresponsive chunks";
            case COPY_LIMIT ->
                "raise the extent manager's maxCopies; in a keeper, set adaptiveCopies(true) and leave maxCopies unset if memory allows";
            case LIKELY_COPY_LIMIT ->
                "raise the extent manager's limit (maxCopies, 16 by default in a keeper), or upgrade its SDK and set adaptiveCopies(true)";
            case COPY_PACE ->
                "wait while the keeper raises its pace; if it stays low, check the disks, and the keeper's own link if copies pass through it";
            case NOT_REQUESTED -> "if this lasts, read the extent manager's log, and check its load";
            case POSTPONED -> "wait for the next attempt; 'stowage health' reports copies that keep failing";
            case STALLED ->
                "read the extent manager's log, and check the daemons that it copies between; a call that hangs needs its restart";
            default -> "";
        };
    }
}
