package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Role;
import io.stowage.common.connect.ServerConnection;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.ServerTarget;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Finding;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Observation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A real server in a state that {@code remedies.txt} describes. */
final class RemedyState implements AutoCloseable {
    private static final long HOUR_MS = 3_600_000;
    private static final String KEEPALIVE =
            "{'command':'keepAlive','chunk':%d,'incarnation':1,'fence':'last','tiers':{'CAPACITY':{'total':107374182400}}}";

    private final TestServer server;
    private final ServerConnection connection;
    private final BlockingOperator operator;
    private final ScenarioRunner runner;
    private final Map<Integer, ObjectNode> keepalives = new TreeMap<>();
    private final List<Runnable> repeated = new ArrayList<>();
    private final List<String> chunksWithData = new ArrayList<>();
    private long segments;
    private long version;

    RemedyState(final Path directory) {
        server = TestServer.launch(directory);
        connection = server.connect();
        operator = BlockingOperator.connect(connection.newSession(Role.OPERATOR), TimeUnit.MINUTES.toNanos(1));
        runner = new ScenarioRunner(new ServerTarget(operator));
        set("CHUNK_SESSION_TIMEOUT_MS", HOUR_MS);
        set("EM_SESSION_TIMEOUT_MS", HOUR_MS);
        for (int n = 1; n <= 6; n++) {
            require("{'command':'registerNode','name':'n%d','dataIp':'10.0.0.%d','zone':'z','rack':'r%d'}"
                    .formatted(n, n, (n + 1) / 2));
            require("{'command':'registerChunk','ip':'10.0.0.%d','port':10201}".formatted(n));
            require(KEEPALIVE.formatted(n));
            keepalives.put(n, json(KEEPALIVE.formatted(n)));
        }
    }

    /** Runs the steps, waits for the finding, and then keeps the chunks as they are. */
    Finding reach(final HealthCode code, final List<String> steps) {
        steps.forEach(this::step);
        KeeperFleet.await(() -> {
            keepalives.values().forEach(keepalive -> send(keepalive.toString()));
            repeated.forEach(Runnable::run);
            return isSettled() && find(code).isPresent();
        });
        set("CHUNK_SESSION_TIMEOUT_MS", HOUR_MS);
        return find(code).orElseThrow();
    }

    /** A stall of this thread can make further chunks unresponsive, until their next keepalive. */
    private boolean isSettled() {
        return operator.chunks().stream()
                .filter(chunk -> chunk.chunk() <= 6)
                .allMatch(chunk -> keepalives.containsKey(chunk.chunk())
                        == List.of("HEALTHY", "WARNING").contains(chunk.health().name()));
    }

    private Optional<Finding> find(final HealthCode code) {
        return Diagnosis.inFull(Observation.of(operator, List.of())).findings().stream()
                .filter(finding -> finding.code() == code)
                .findFirst();
    }

    private void step(final String line) {
        final List<String> words = List.of(line.split(" ", -1));
        final List<String> rest = words.subList(1, words.size());
        switch (words.getFirst()) {
            case "data" -> addData(Long.parseLong(rest.getFirst()), rest.subList(1, rest.size()));
            case "keepalive" ->
                Objects.requireNonNull(keepalives.get(Integer.valueOf(rest.getFirst())))
                        .setAll(json(rest.getLast()));
            case "silence" -> {
                rest.forEach(chunk -> keepalives.remove(Integer.valueOf(chunk)));
                set("CHUNK_SESSION_TIMEOUT_MS", 1_000);
            }
            case "spread" -> repeated.add(() -> reportSpread(rest.getFirst()));
            case "daemon" -> sendAsDaemon(rest.getFirst());
            case "repeat" -> repeated.add(() -> send(rest.getFirst()));
            default -> require(line.replace("TOMORROW", Long.toString(System.currentTimeMillis() + 24 * HOUR_MS)));
        }
    }

    private void sendAsDaemon(final String command) {
        try (BlockingOperator daemon = BlockingOperator.connect(
                connection.newSession(Role.CHUNK).incarnation(1), TimeUnit.MINUTES.toNanos(1))) {
            new ScenarioRunner(new ServerTarget(daemon)).runLine(command.replace('\'', '"'));
        }
    }

    /** Does the extent manager's part of a drain, for which a command may wait. */
    void emptyDrainingChunks() {
        final List<String> draining = operator.chunks().stream()
                .filter(chunk -> chunk.adminState() == AdminState.REMOVING)
                .map(chunk -> Integer.toString(chunk.chunk()))
                .toList();
        if (chunksWithData.removeAll(draining)) {
            report();
        }
    }

    private void addData(final long segmentsEach, final List<String> chunks) {
        segments = segmentsEach;
        chunksWithData.addAll(chunks);
        require("{'command':'connectEm','em':7,'incarnation':1}");
        report();
    }

    private void report() {
        require(chunksWithData.stream()
                .map(chunk -> "{'chunk':%s,'tier':'CAPACITY','provision':'THICK','segments':%d,'bytes':%d}"
                        .formatted(chunk, segments, segments << 30))
                .collect(Collectors.joining(
                        ",", "{'command':'reportSpace','em':7,'version':" + ++version + ",'rows':[", "]}")));
    }

    private void reportSpread(final String row) {
        send("{'command':'reportSpread','em':7,'safetyVersion':%s,'rows':[%s]}"
                .formatted(
                        send("{'command':'chunks'}").get("safetyVersion"),
                        json(row).put("tier", "CAPACITY")));
    }

    private void set(final String key, final long value) {
        require("{'command':'setConfig','key':'%s','value':%d}".formatted(key, value));
    }

    private void require(final String command) {
        final JsonNode reply = send(command);
        assertThat(reply.get("result").asString()).as("%s: %s", command, reply).isEqualTo("OK");
    }

    private JsonNode send(final String command) {
        return Cli.parse(runner.runLine(command.replace('\'', '"')));
    }

    private static ObjectNode json(final String text) {
        return (ObjectNode) Cli.parse(text.replace('\'', '"'));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(operator, connection, server);
    }
}
