package io.stowage.client.keeper.internal.trust;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.internal.cluster.Lease;

/**
 * Issues a keeper's {@link FencingToken}s. Its epoch is a version of the table that both the table and the server have
 * stored, so a successor's is higher. If both were restored, a disk may know a still higher one. The keeper then skips
 * past it, which a replaced keeper cannot do, because the server does not confirm it.
 */
@SuppressWarnings("doclint:missing")
public final class Fencing {
    private final boolean isUsed;
    private final TableProof proof;
    private final Lease lease;
    private long highestOnDisks;
    private long seenAtNs;
    private long epoch;
    private long sequence;

    public Fencing(final boolean isUsed, final TableProof proof, final Lease lease) {
        this.isUsed = isUsed;
        this.proof = proof;
        this.lease = lease;
        if (isUsed && !proof.hasIdentity()) {
            throw new StowageException(
                    "fencing needs a table with an identity; implement loadTableIdentity and saveTableIdentity");
        }
    }

    public boolean isUsed() {
        return isUsed;
    }

    /** Returns false while the keeper has no epoch, or a disk is known to reject it. */
    public boolean isReady() {
        return !isUsed || epoch > highestOnDisks;
    }

    public long epoch() {
        return epoch;
    }

    public FencingToken next() {
        return isUsed ? new FencingToken(epoch, ++sequence) : FencingToken.NONE;
    }

    /** Rejects an epoch that no keeper can have issued, because skipping past it would use up the table's versions. */
    public static long requireValid(final long diskEpoch) {
        if (!isValid(diskEpoch)) {
            throw new IllegalStateException("the disk has the impossible epoch " + diskEpoch);
        }
        return diskEpoch;
    }

    public static boolean isValid(final long diskEpoch) {
        return diskEpoch <= Long.MAX_VALUE / 2;
    }

    /** Handles a disk's answer to {@link Disks#fence}. */
    public void onAnswer(final long diskEpoch) {
        if (diskEpoch > Math.max(epoch, highestOnDisks)) {
            highestOnDisks = diskEpoch;
            seenAtNs = lease.requestConfirmation();
        }
    }

    public void poll() {
        if (!isReady() && (epoch == 0 || lease.isConfirmedSince(seenAtNs))) {
            epoch = Math.max(epoch, proof.recordedAbove(highestOnDisks));
        }
    }
}
