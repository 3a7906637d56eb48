package io.stowage.api;

/** The requests of one role that are under way, and the bytes that wait in memory for them. Any thread. */
final class Share {
    /** So much a request always gets, so that a status is told while long listings wait for their readers. */
    private static final int SMALL_BYTES = 16 << 10;

    private final HttpsLimits limits;
    private final int maxRequests;
    private int requests;
    private long bytes;

    Share(final HttpsLimits limits, final int maxRequests) {
        this.limits = limits;
        this.maxRequests = maxRequests;
    }

    /** A place for one more request. */
    synchronized Place enter() {
        if (requests == maxRequests) {
            throw Refused.busy(requests + " requests of this role are in progress, which is the limit");
        }
        requests++;
        return new Place();
    }

    /** What one request holds. */
    final class Place {
        private long held;

        /** Holds so many bytes from now on, if they fit beside those of the others. */
        void hold(final long wanted) {
            synchronized (Share.this) {
                if (wanted > SMALL_BYTES && bytes > held && bytes - held + wanted > limits.bufferedBytes()) {
                    throw Refused.busy("other long requests or answers of this role are under way");
                }
                holdAnyway(wanted);
            }
        }

        /** For the answer to a command, which has taken effect. */
        void holdAnyway(final long wanted) {
            synchronized (Share.this) {
                bytes += wanted - held;
                held = wanted;
            }
        }

        /** Once. */
        void leave() {
            synchronized (Share.this) {
                holdAnyway(0);
                requests--;
            }
        }
    }
}
