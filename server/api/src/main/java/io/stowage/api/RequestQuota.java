package io.stowage.api;

/** Limits one role's concurrent requests and the bytes buffered for them. Thread-safe. */
final class RequestQuota {
    /**
     * Every request may buffer this much, so that a status query succeeds while long listings wait for slow readers.
     */
    private static final int SMALL_BYTES = 16 << 10;

    private final HttpsLimits limits;
    private final int maxRequests;
    private int requests;
    private long bytes;

    RequestQuota(final HttpsLimits limits, final int maxRequests) {
        this.limits = limits;
        this.maxRequests = maxRequests;
    }

    /** Acquires a permit for one request, or throws {@link Refused} if the limit is reached. */
    synchronized Permit acquire() {
        if (requests == maxRequests) {
            throw Refused.busy(requests + " requests of this role are in progress, which is the limit");
        }
        requests++;
        return new Permit();
    }

    /** One request's slot in the quota, and its buffered bytes. */
    final class Permit {
        private long held;

        /**
         * Sets this request's buffered bytes, or throws {@link Refused} if the role's total would exceed its limit. A
         * small amount is always accepted, as is any amount while no other request buffers data.
         */
        void hold(final long wanted) {
            synchronized (RequestQuota.this) {
                if (wanted > SMALL_BYTES && bytes > held && bytes - held + wanted > limits.bufferedBytes()) {
                    throw Refused.busy("other long requests or answers of this role are under way");
                }
                holdAnyway(wanted);
            }
        }

        /**
         * Sets this request's buffered bytes regardless of the limit, as for the response to a command that has already
         * taken effect.
         */
        void holdAnyway(final long wanted) {
            synchronized (RequestQuota.this) {
                bytes += wanted - held;
                held = wanted;
            }
        }

        /** Releases the permit and its bytes. Call exactly once. */
        void release() {
            synchronized (RequestQuota.this) {
                holdAnyway(0);
                requests--;
            }
        }
    }
}
