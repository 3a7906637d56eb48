package io.stowage.system.client;

import io.stowage.system.history.History;
import io.stowage.system.history.Operation;
import io.stowage.system.history.Operation.Action;
import io.stowage.system.history.Operation.Audit;
import io.stowage.system.history.Operation.Read;
import io.stowage.system.history.Operation.Release;
import io.stowage.system.history.Operation.Reserve;
import io.stowage.system.history.Operation.Write;
import io.stowage.system.machine.Timeline;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Sends the requests of the workload over one connection, and records them. */
final class Client {
    /**
     * The cluster settings that serve as read/write registers for the linearizability check. They accept any of the
     * written values, and do not affect the workload.
     */
    static final List<String> REGISTERS =
            List.of("COPY_DEADLINE_MS", "MODE_STAY_MS", "MASS_FAILURE_HOLD_MS", "TOPOLOGY_STABLE_MS");

    static final long SEGMENT_BYTES = 256L << 20;

    /** Items for a tier that no chunk has. They make each reservation longer than a packet. */
    private static final String PADDING =
            ",{\"tier\":\"PERFORMANCE\",\"provision\":\"THICK\",\"replicas\":1,\"extents\":1}".repeat(64);

    /**
     * The source of written setting values and of space report versions: unique, increasing, and above the settings'
     * defaults.
     */
    private static final AtomicLong SEQUENCE = new AtomicLong(2_000_000);

    private final String name;
    private final Connection connection;
    private final History history;
    private final Timeline timeline;
    private long version = SEQUENCE.incrementAndGet();
    private volatile String lastError = "";

    Client(final String name, final Connection connection, final History history, final Timeline timeline) {
        this.name = name;
        this.connection = connection;
        this.history = history;
        this.timeline = timeline;
    }

    String name() {
        return name;
    }

    /** Returns why the latest request was not acknowledged, or an empty string if it was. */
    String lastError() {
        return lastError;
    }

    boolean write(final int register) {
        final long value = SEQUENCE.incrementAndGet();
        return call(setConfig(REGISTERS.get(register), value), _ -> new Write(register, value));
    }

    static String setConfig(final String key, final long value) {
        return """
                {"command":"setConfig","key":"%s","value":%s}""".formatted(key, value);
    }

    boolean read() {
        return call(
                "{\"command\":\"config\"}",
                body -> new Read(REGISTERS.stream()
                        .flatMap(key -> body.path("rows")
                                .valueStream()
                                .filter(row -> key.equals(row.path("key").asString())))
                        .map(row -> row.required("value").asLong())
                        .toList()));
    }

    boolean reserve(final int extentManager, final int replicas) {
        final String request = """
                {"command":"reserveForAllocation","em":%s,"version":%s,
                 "items":[{"tier":"CAPACITY","provision":"THICK","replicas":%s,"extents":1}%s]}""".formatted(extentManager, version, replicas, PADDING);
        return call(
                request,
                body -> new Reserve(body.at("/items/0/locations/0")
                        .valueStream()
                        .map(JsonNode::asInt)
                        .toList()));
    }

    /**
     * Releases all space of the extent manager by sending an empty space report, which also covers grants whose reply
     * was lost. Returns whether the report was acknowledged.
     */
    boolean release(final int extentManager) {
        version = SEQUENCE.incrementAndGet();
        final String request = """
                {"command":"reportSpace","em":%s,"version":%s,"rows":[]}""".formatted(extentManager, version);
        return call(request, _ -> new Release());
    }

    boolean audit() {
        return call(
                "{\"command\":\"space\"}",
                body -> new Audit(body.path("rows")
                        .valueStream()
                        .collect(Collectors.toMap(
                                row -> row.required("chunk").asInt(),
                                row -> row.required("allocated").asLong() / SEGMENT_BYTES,
                                Long::sum))));
    }

    private boolean call(final String request, final Function<JsonNode, Action> action) {
        final long startNs = timeline.nowNs();
        final Reply reply = connection.send(request);
        final long endNs = timeline.nowNs();
        final long position =
                reply.isAcknowledged() ? reply.body().required("position").asLong() : 0;
        history.add(new Operation(
                name, reply.member(), startNs, endNs, reply.outcome(), position, action.apply(reply.body())));
        lastError = reply.isAcknowledged() ? "" : reply.body().toString();
        return reply.isAcknowledged();
    }
}
