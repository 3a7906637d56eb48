package io.stowage.client.keeper;

import io.stowage.client.StowageException;

/**
 * Issues a keeper's {@link FencingToken}s. Its epoch is a version of the table that both the table and the server have
 * stored, so a successor's is higher. If both were restored, a disk may know a still higher one. The keeper then skips
 * past it, which a replaced keeper cannot do, because the server does not confirm it.
 */
final class Fencing {
    private final boolean isUsed;
    private final TableProof proof;
    private final Lease lease;
    private long highestOnDisks;
    private long seenAtNs;
    private long epoch;
    private long sequence;

    Fencing(final boolean isUsed, final TableProof proof, final Lease lease) {
        this.isUsed = isUsed;
        this.proof = proof;
        this.lease = lease;
        if (isUsed && !proof.hasIdentity()) {
            throw new StowageException(
                    "fencing needs a table with an identity; implement loadTableIdentity and saveTableIdentity");
        }
    }

    boolean isUsed() {
        return isUsed;
    }

    /** Returns false while the keeper has no epoch, or a disk is known to reject it. */
    boolean isReady() {
        return !isUsed || epoch > highestOnDisks;
    }

    long epoch() {
        return epoch;
    }

    FencingToken next() {
        return isUsed ? new FencingToken(epoch, ++sequence) : FencingToken.NONE;
    }

    /** Rejects an epoch that no keeper can have issued, because skipping past it would use up the table's versions. */
    static long requireValid(final long diskEpoch) {
        if (diskEpoch > Long.MAX_VALUE / 2) {
            throw new IllegalStateException("the disk has the impossible epoch " + diskEpoch);
        }
        return diskEpoch;
    }

    /** Handles a disk's answer to {@link Disks#fence}. */
    void onAnswer(final long diskEpoch) {
        if (diskEpoch > Math.max(epoch, highestOnDisks)) {
            highestOnDisks = diskEpoch;
            seenAtNs = lease.requestConfirmation();
        }
    }

    void poll() {
        if (!isReady() && (epoch == 0 || lease.isConfirmedSince(seenAtNs))) {
            epoch = Math.max(epoch, proof.recordedAbove(highestOnDisks));
        }
    }
}
