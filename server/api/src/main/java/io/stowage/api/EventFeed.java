package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.scenario.EventReader;
import io.stowage.server.events.EventHistory;
import io.stowage.server.events.EventHistory.Cursor;
import io.stowage.server.events.EventHistory.Event;
import io.stowage.server.events.EventHistory.Page;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.tls.ListenerHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Answers {@code GET /v1/events}, a long poll of the server's {@link EventHistory}. Blocks, so each request gets a virtual thread. */
final class EventFeed {
    static final String NAME = "events";
    static final String RESYNC = "RESYNC";
    static final long MAX_WAIT_MS = 60_000;

    /**
     * The limit on concurrent polls for one role. Polls have their own quota, so that they cannot starve other
     * requests.
     */
    static final int MAX_POLLS = 256;

    /** The soft limit on events in a page. The events of one log entry are never split across pages. */
    static final int PAGE_EVENTS = 1_000;

    private static final List<String> PARAMETERS = List.of("after", "time", "waitMs", "em");
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * How long to wait for the history to reach a client's position. A reply can report a position just before the
     * history has it, and a new leader may still be applying entries.
     */
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(2);

    private final ListenerHost host;
    private volatile boolean isStopping;

    EventFeed(final ListenerHost host) {
        this.host = host;
    }

    ApiResponse answer(
            final AuthenticatedClient client,
            final List<Role> roles,
            final RequestHead head,
            final RequestQuota.Permit permit) {
        try {
            return poll(client, roles, head, permit);
        } catch (final Refused refused) {
            return refused.answer();
        }
    }

    private ApiResponse poll(
            final AuthenticatedClient client,
            final List<Role> roles,
            final RequestHead head,
            final RequestQuota.Permit permit) {
        head.requireOnly(PARAMETERS);
        final int em = (int) head.number("em", 1, Integer.MAX_VALUE, 0);
        if (em != 0 && !roles.contains(Role.EXTENT_MANAGER) && !roles.contains(Role.OPERATOR)) {
            throw new Refused(
                    HttpResponseStatus.FORBIDDEN,
                    ResultCode.NOT_AUTHORISED,
                    "the role " + roles.getFirst() + " may not read the events of an extent manager");
        }
        if (em != 0 && !client.identity().scope().allowsExtentManager(em)) {
            throw new Refused(
                    HttpResponseStatus.FORBIDDEN,
                    ResultCode.NOT_AUTHORISED,
                    "the client's certificate is not for extent manager " + em);
        }
        final long after = head.number("after", 0, Long.MAX_VALUE, -1);
        final long timeMs = head.number("time", 0, Long.MAX_VALUE, EventHistory.ANY_TIME);
        final long waitNs = TimeUnit.MILLISECONDS.toNanos(head.number("waitMs", 0, MAX_WAIT_MS, 0));
        final EventHistory history = Objects.requireNonNull(host.events(), "a TLS listener has an event history");
        final Page page = after < 0
                ? new Page(List.of(), history.head())
                : await(
                        client,
                        history,
                        new Cursor(after, timeMs),
                        waitNs,
                        em == 0 ? roles.getFirst() : Role.EXTENT_MANAGER,
                        em);
        final ObjectNode reply = with(JsonNodeFactory.instance.objectNode().put("result", "OK"), page.end());
        final ArrayNode events = reply.putArray(NAME);
        page.events().forEach(event -> events.add(EventReader.read(event.frame())));
        final ApiResponse answer = ApiResponse.of(HttpResponseStatus.OK, reply);
        permit.hold(answer.body().length);
        return answer;
    }

    /** Makes waiting polls return immediately, for shutdown. */
    void stop() {
        isStopping = true;
    }

    private Page await(
            final AuthenticatedClient client,
            final EventHistory history,
            final Cursor from,
            final long waitNs,
            final Role role,
            final int em) {
        final long beganNs = System.nanoTime();
        while (from.position() > history.head().position() && mayWait(beganNs, CATCH_UP_NS)) {
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
        Cursor cursor = from;
        while (true) {
            Credentials.requireValid(host.context().sessions().access(), client);
            final Page all = history.after(cursor);
            if (all == null) {
                throw resync(from, history.head());
            }
            final Page page = select(all, role, em);
            if (!page.events().isEmpty() || !mayWait(beganNs, waitNs)) {
                return page;
            }
            cursor = page.end();
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    /**
     * Returns whether a long poll may keep waiting: its time is not up, the server is not stopping, and it is still the
     * leader. A former leader may get no new entries for a long time; the client's next request is redirected.
     */
    private boolean mayWait(final long beganNs, final long waitNs) {
        return System.nanoTime() - beganNs < waitNs && !isStopping && host.isLeading();
    }

    static Page select(final Page all, final Role role, final int em) {
        final List<Event> events = new ArrayList<>();
        for (final Event event : all.events()) {
            final Event last = events.isEmpty() ? null : events.getLast();
            if (last != null && events.size() >= PAGE_EVENTS && !last.cause().equals(event.cause())) {
                return new Page(events, last.cause());
            }
            // The engine sends one copy of an event to each role that it is for.
            final boolean isCopy =
                    last != null && last.role() != event.role() && last.frame().equals(event.frame());
            if (isVisibleTo(event, role, em) && !isCopy) {
                events.add(event);
            }
        }
        return new Page(events, all.end());
    }

    /**
     * Returns whether a session of this role and extent manager would receive the event. Operators and read-only clients also receive
     * broadcasts to extent managers and service managers.
     */
    private static boolean isVisibleTo(final Event event, final Role role, final int em) {
        return (event.id() == 0 || event.id() == em)
                && (event.role() == role
                        || ((role == Role.OPERATOR || role == Role.READ_ONLY) && event.role() != Role.CHUNK));
    }

    private static Refused resync(final Cursor from, final Cursor head) {
        final String message = "the events after position " + from.position()
                + " are not available: they are too old, or the server was restarted or restored; read the state"
                + " again, and continue from the position and time in this response";
        return new Refused(ApiResponse.of(HttpResponseStatus.GONE, with(ApiResponse.line(RESYNC, message), head)));
    }

    private static ObjectNode with(final ObjectNode reply, final Cursor cursor) {
        return reply.put("position", cursor.position()).put("time", cursor.timeMs());
    }
}
