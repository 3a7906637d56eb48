package io.stowage.api;

import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Limits one role's concurrent requests and the bytes buffered for them. A lone client may use the whole limit. Its
 * requests cannot be taken back, so other clients get an equal share on top, up to twice the limit. Thread-safe.
 */
final class RequestQuota {
    /**
     * Every request may buffer this much, so that a status query succeeds while long listings wait for slow readers.
     */
    private static final int SMALL_BYTES = 16 << 10;

    private final HttpsLimits limits;
    private final int maxRequests;
    private final List<Permit> permits = new ArrayList<>();
    private long bytes;

    RequestQuota(final HttpsLimits limits, final int maxRequests) {
        this.limits = limits;
        this.maxRequests = maxRequests;
    }

    /** Acquires a permit for one request, or throws {@link Refused} if the limit is reached. */
    synchronized Permit acquire(final AuthenticatedClient client) {
        final int requests = permits.size();
        if (requests >= maxRequests
                && (requests >= 2 * maxRequests || !isWithinShare(client, _ -> 1, 1, maxRequests))) {
            throw Refused.busy(requests + " requests of this role are in progress, which is the limit");
        }
        permits.add(new Permit(client));
        return permits.getLast();
    }

    private boolean isWithinShare(
            final AuthenticatedClient client, final ToLongFunction<Permit> use, final long more, final long limit) {
        final Map<AuthenticatedClient, List<Permit>> clients = Share.group(permits, each -> each.client);
        final long own = clients.computeIfAbsent(client, _ -> List.of()).stream()
                .mapToLong(use)
                .sum();
        return own == 0 || own + more <= limit / clients.size();
    }

    /** One request's slot in the quota, and its buffered bytes. */
    final class Permit {
        private final AuthenticatedClient client;
        private long held;

        private Permit(final AuthenticatedClient client) {
            this.client = client;
        }

        /**
         * Sets this request's buffered bytes, or throws {@link Refused} if the role's total would exceed its limit. A
         * small amount is always accepted, as is any amount while no other request buffers data.
         */
        void hold(final long wanted) {
            synchronized (RequestQuota.this) {
                final long limit = limits.bufferedBytes();
                final long total = bytes - held + wanted;
                if (wanted > Math.max(SMALL_BYTES, held)
                        && bytes > held
                        && total > limit
                        && (total > 2 * limit || !isWithinShare(client, each -> each.held, wanted - held, limit))) {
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
                permits.remove(this);
            }
        }
    }
}
