package io.stowage.api;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.server.http.HttpPipeline;
import io.stowage.server.http.Request;
import io.stowage.server.http.RequestDecoder;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.SessionContext;
import io.stowage.server.tls.Caller;
import io.stowage.server.tls.HttpsSide;
import io.stowage.server.tls.ListenerHost;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the JSON API, the metrics and the console over HTTPS. It holds the state that all connections share: authentication, request quotas,
 * sessions and worker threads.
 */
public final class HttpsListener implements HttpsSide {
    static final String THREAD_NAME = "stowage-https";

    private final ListenerHost host;
    private final HttpsLimits limits;
    private final Credentials credentials;
    private final Map<Role, RequestQuota> quotas = new EnumMap<>(Role.class);
    private final Map<Role, RequestQuota> pollQuotas = new EnumMap<>(Role.class);
    private final Map<Role, RequestQuota> pageQuotas = new EnumMap<>(Role.class);
    private final LongLineQuota longLines = new LongLineQuota();
    private final ThreadPoolExecutor threads;
    private final SessionPool sessions;
    private final HttpsRequests requests;
    private final ClusterRequests cluster;
    private final EventFeed events;
    private final PageRequests pages;

    /** An authenticated request, with the quota permit that it holds until its response is written. */
    record Admitted(
            @Nullable Request page,
            AuthenticatedClient client,
            List<Role> roles,
            RequestHead head,
            String target,
            RequestQuota.Permit permit,
            long sentAfterNs) {}

    /** Creates the listener. {@code configuration} is the text of the server's settings, which backups include. */
    public HttpsListener(final ListenerHost host, final String configuration) {
        this(host, configuration, HttpsLimits.DEFAULT);
    }

    HttpsListener(final ListenerHost host, final String configuration, final HttpsLimits limits) {
        this.host = host;
        this.limits = limits;
        final SessionContext settings = host.context().sessions();
        credentials = new Credentials(settings);
        // The request quotas bound the pool: one thread for each request in progress, and one that maintains the
        // sessions.
        threads = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                limits.idle().toNanos(),
                TimeUnit.NANOSECONDS,
                new SynchronousQueue<>(),
                Thread.ofPlatform().daemon().name(THREAD_NAME).factory());
        sessions = new SessionPool(host, limits, threads);
        requests = new HttpsRequests(sessions, limits, settings.access());
        cluster = new ClusterRequests(host, limits, configuration);
        pages = new PageRequests(host, credentials);
        events = new EventFeed(host);
    }

    @Override
    public void accept(final Channel channel, final Caller caller) {
        final RequestDecoder decoder = HttpsConnection.newDecoder(limits);
        HttpPipeline.install(channel, decoder, new HttpsConnection(this, caller, decoder, limits));
    }

    LongLineQuota longLines() {
        return longLines;
    }

    /**
     * Authenticates a request, checks its headers and acquires a quota permit, before any of its body is buffered.
     * Throws {@link Refused} on failure. Runs on the listener's thread.
     */
    Admitted admit(final HttpRequest request, final Caller caller, final long sentAfterNs) {
        final Request page = pages.match(request);
        if (page != null) {
            final Credentials.Authenticated reader = pages.authenticate(page, caller);
            admitConnection(caller, reader.client());
            final RequestQuota quota = pageQuotas.computeIfAbsent(
                    reader.roles().getFirst(), role -> new RequestQuota(limits, limits.requests()));
            return new Admitted(
                    page,
                    reader.client(),
                    reader.roles(),
                    new RequestHead(request.method(), "", Map.of(), "", null),
                    request.uri(),
                    quota.acquire(reader.client()),
                    sentAfterNs);
        }
        Credentials.refuseWebPages(request.headers());
        final Credentials.Authenticated sender =
                credentials.authenticate(request.headers(), caller.address(), caller.certificate());
        final List<Role> roles = sender.roles();
        admitConnection(caller, sender.client());
        final RequestHead head = RequestHead.of(request);
        if (head.needsLeader() && !host.isLeading()) {
            throw redirectToLeader(request.uri());
        }
        final RequestQuota quota = head.isForEvents()
                ? pollQuotas.computeIfAbsent(roles.getFirst(), role -> new RequestQuota(limits, EventFeed.MAX_POLLS))
                : quotas.computeIfAbsent(roles.getFirst(), role -> new RequestQuota(limits, limits.requests()));
        return new Admitted(
                null, sender.client(), roles, head, request.uri(), quota.acquire(sender.client()), sentAfterNs);
    }

    private static void admitConnection(final Caller caller, final AuthenticatedClient client) {
        if (!caller.admit(client, 0, true)) {
            throw Refused.busy("tls.max-connections are open");
        }
    }

    /**
     * Processes a request asynchronously, or throws {@link Refused} if its credentials are no longer valid. The future always completes with a response, even after an internal error.
     */
    CompletableFuture<ApiResponse> answer(final Admitted request, final byte[] body) {
        // The body may have taken long to arrive.
        Credentials.requireValid(host.context().sessions().access(), request.client());
        return CompletableFuture.supplyAsync(
                        () -> route(request, body), request.head().isForEvents() ? Thread::startVirtualThread : threads)
                .thenApply(answer -> request.page() == null && isCausedByLostLeadership(answer)
                        ? redirectToLeader(request.target()).answer()
                        : answer)
                .exceptionally(failure -> {
                    host.errors().onError(failure);
                    return Refused.unknown("the request failed inside the server; see the server's log")
                            .answer();
                });
    }

    private ApiResponse route(final Admitted request, final byte[] body) {
        final Request page = request.page();
        if (page != null) {
            return pages.answer(request.client(), page, request.permit());
        }
        final RequestHead head = request.head();
        final ClusterRoute route = head.route();
        if (route != null) {
            return cluster.answer(route, request.roles(), head, request.permit());
        }
        if (head.isForEvents()) {
            return events.answer(request.client(), request.roles(), head, request.permit());
        }
        return head.isForDescription()
                ? OpenApi.answer(head.name())
                : requests.answer(
                        request.client(), request.roles(), head, body, request.permit(), request.sentAfterNs());
    }

    /**
     * Returns whether this is a 503 from a member that is no longer the leader. Such a request had no effect, and its
     * own reason, such as a failure to open a session, would mislead.
     */
    private boolean isCausedByLostLeadership(final ApiResponse answer) {
        return answer.status().equals(HttpResponseStatus.SERVICE_UNAVAILABLE) && !host.isLeading();
    }

    private Refused redirectToLeader(final String target) {
        final int leader = host.leaderMember();
        final String endpoint = leader < 0 ? "" : host.tlsEndpointOf(leader);
        if (endpoint.isEmpty() && host.lacksMajority()) {
            final ObjectNode line = ApiResponse.line(
                            ResultCode.NOT_LEADER.name(),
                            "no majority of the members is reachable from this one; start the others, or check the network")
                    .put("reason", Reason.NO_MAJORITY.name());
            return new Refused(ApiResponse.of(HttpResponseStatus.SERVICE_UNAVAILABLE, line));
        }
        if (endpoint.isEmpty()) {
            return new Refused(
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    ResultCode.NOT_LEADER,
                    "no member is known to lead; try again later, or ask another one");
        }
        final String location = "https://" + endpoint + target;
        final ObjectNode line = ApiResponse.line(
                        ResultCode.NOT_LEADER.name(),
                        "member " + leader + " leads; send the request there (curl: --location-trusted)")
                .put("leaderMember", leader)
                .put("leader", endpoint);
        return new Refused(ApiResponse.of(HttpResponseStatus.TEMPORARY_REDIRECT, line)).with("location", location);
    }

    /**
     * Stops the listener and waits, up to a timeout, for its sessions to close, because the host closes their Aeron
     * client next.
     */
    @Override
    public void close() {
        events.stop();
        sessions.stop();
        threads.shutdown();
        try {
            threads.awaitTermination(limits.timeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        CloseHelper.close(host.errors(), cluster);
    }
}
