package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IdempotencyKeys;
import io.stowage.codecs.wire.Templates;
import io.stowage.scenario.RequestLine;
import io.stowage.scenario.ScenarioException;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.ClientIdentity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * Runs fully received HTTPS commands and queries against the engine. It blocks, so must not run on the listener's
 * thread.
 */
final class HttpsRequests {
    private final SessionPool sessions;
    private final HttpsLimits limits;
    private final AccessControl access;
    private final Map<Role, IdempotencyCache> idempotencyCaches = new ConcurrentHashMap<>();

    HttpsRequests(final SessionPool sessions, final HttpsLimits limits, final AccessControl access) {
        this.access = access;
        this.sessions = sessions;
        this.limits = limits;
    }

    /**
     * Runs a request, and charges the size of its response to the quota permit.
     *
     * @param roles the client's roles, most privileged first. The first is used unless the request is meant for another
     *     of them.
     * @param sentAfterNs the earliest time at which the client can have sent the request. It is ignored for queries,
     *     which are harmless when late.
     */
    ApiResponse answer(
            final AuthenticatedClient client,
            final List<Role> roles,
            final RequestHead head,
            final byte[] body,
            final RequestQuota.Permit permit,
            final long sentAfterNs) {
        try {
            final RequestLine line = head.line(body).requiringSafeguards();
            final SessionKey sessionKey =
                    SessionKey.of(client, roles.contains(line.role()) ? line.role() : roles.getFirst(), line);
            final boolean isQuery = Templates.isQuery(line.templateId());
            final Function<PooledSession, ApiResponse> work =
                    isQuery || head.key().isEmpty()
                            ? session -> run(client, line, sessionKey, newExchange(session, sessionKey))
                            : session -> runOnce(client, line, sessionKey, head.key(), session);
            final ApiResponse answer =
                    sessions.with(client, sessionKey, isQuery ? System.nanoTime() : sentAfterNs, work);
            if (isQuery) {
                permit.hold(answer.body().length);
            } else {
                permit.holdAnyway(answer.body().length);
            }
            return answer;
        } catch (final Refused refused) {
            return refused.answer();
        } catch (final ScenarioException wrong) {
            return Refused.malformedField(wrong.field(), String.valueOf(wrong.getMessage()))
                    .answer();
        } catch (final StowageException ownQueryRefused) {
            return Refused.busy(String.valueOf(ownQueryRefused.getMessage())).answer();
        }
    }

    private ApiResponse run(
            final AuthenticatedClient client,
            final RequestLine line,
            final SessionKey sessionKey,
            final SessionExchange exchange) {
        return ApiResponse.ofReply(line.run(
                sessionKey.role(),
                new GuardedExchange(access.newGuard(), client.identity(), sessionKey, exchange, limits.timeout())));
    }

    /**
     * Runs a command with the idempotency key {@code key}, or returns its cached response. Only successes are cached.
     * Requests of one role and sender are serialised, so even a concurrent retry finds the response. The correlation ID is
     * derived from the key, so that the engine recognises a retry that is no longer in this cache, as after a
     * failover.
     */
    private ApiResponse runOnce(
            final AuthenticatedClient client,
            final RequestLine line,
            final SessionKey sessionKey,
            final String key,
            final PooledSession session) {
        final IdempotencyCache cache = idempotencyCaches.computeIfAbsent(
                sessionKey.role(), role -> new IdempotencyCache(limits, System::nanoTime));
        final UUID keyDigest = digest(sessionKey.role() + " " + sessionKey.sender() + " " + key);
        final UUID lineDigest = digest(client.identity().scope() + " " + line);
        final ApiResponse cached = cache.find(keyDigest, lineDigest);
        if (cached != null) {
            return replay(cached, line, newExchange(session, sessionKey));
        }
        final SessionExchange exchange =
                newExchange(session, sessionKey, IdempotencyKeys.withKey(keyDigest.getMostSignificantBits()));
        final ApiResponse answer = run(client, line, sessionKey, exchange);
        // A refused command changed nothing, so a retry should run it again.
        if (answer.isOk()) {
            cache.put(keyDigest, lineDigest, answer);
        }
        return exchange.wasReplayed() ? replay(answer, line, newExchange(session, sessionKey)) : answer;
    }

    /**
     * Returns an earlier response for a retry. Throws {@link Refused} if the request reserved space that is no longer
     * reserved. A space report may have ended the reservation, and others may have taken the space since.
     */
    private static ApiResponse replay(
            final ApiResponse earlier, final RequestLine line, final SessionExchange exchange) {
        final boolean reserves = line.templateId() == ReserveForAllocationDecoder.TEMPLATE_ID
                || line.templateId() == ReserveForRepositionDecoder.TEMPLATE_ID;
        if (reserves && !isOpen(line.sender(), line.version(), exchange)) {
            throw new Refused(
                    HttpResponseStatus.CONFLICT,
                    ResultCode.STALE_VERSION,
                    "what this Idempotency-Key reserved has been reported or freed since; to reserve again, use a new"
                            + " key and the current space version");
        }
        return earlier.with("idempotent-replayed", "true");
    }

    private static boolean isOpen(final int em, final long version, final SessionExchange exchange) {
        try {
            return new ManagerQueries(exchange.queries())
                    .reservations(em).stream().anyMatch(row -> row.version() == version);
        } catch (final StowageException refused) {
            if (refused.result() == ResultCode.UNKNOWN_EM) {
                return false;
            }
            throw refused;
        }
    }

    /**
     * Creates an exchange with a random correlation ID. If each session counted from 1, the engine could mistake a
     * release for a duplicate of an earlier, identical one.
     */
    private SessionExchange newExchange(final PooledSession session, final SessionKey sessionKey) {
        return newExchange(
                session,
                sessionKey,
                IdempotencyKeys.withoutKey(ThreadLocalRandom.current().nextLong()));
    }

    private SessionExchange newExchange(
            final PooledSession session, final SessionKey sessionKey, final long correlationId) {
        return new SessionExchange(session, sessionKey, correlationId, limits.listingBytes());
    }

    private static UUID digest(final String text) {
        final ByteBuffer sum = ByteBuffer.wrap(ClientIdentity.sha256(text.getBytes(StandardCharsets.UTF_8)));
        return new UUID(sum.getLong(), sum.getLong());
    }
}
