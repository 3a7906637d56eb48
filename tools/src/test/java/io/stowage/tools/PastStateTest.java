package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.EmRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.TickDecoder;
import io.stowage.codecs.wire.Templates;
import io.stowage.common.connect.ServerConnection;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.log.LogEntry;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.history.JournalHistory;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.sim.protocol.Simulation;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.tools.cli.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends a simulated history to a real server, and at random positions runs every command that has {@code --at}. Each
 * answer must later be given again by {@code --at}: while the server runs, and after retention has deleted files.
 */
@Tag("slow")
@Tag("sized")
@Timeout(600)
class PastStateTest {
    /** The commands with {@code --at}. An upper-case word stands for an ID. */
    static final List<String> COMMANDS = List.of(
            "status",
            "health",
            "top",
            "recover status",
            "rebalance status",
            "rebalance preview",
            "topology show",
            "node list",
            "node show NODE",
            "chunk list",
            "chunk space",
            "chunk show CHUNK",
            "pool list",
            "em list",
            "em show EM",
            "em slots",
            "load",
            "licence show",
            "capability list",
            "client revocations",
            "config show",
            "config describe HIGH_WATER_PPM",
            "audit");

    /** The fields that MEMBERS stands for. A past answer has null there. */
    private static final List<String> MEMBER_FIELDS = List.of("newestLevel", "levelHeldBy", "memberEncryption");

    /** The findings that SERVER_FAULTS stands for, as far as this server has them. */
    private static final Set<String> SERVER_FINDINGS = Set.of("CLOCKS_DIFFER", "NO_SECRETS");

    /** The findings that EARLIER_FAULTS stands for, as far as the simulation causes them. */
    private static final Set<String> REPORTED_FINDINGS =
            Set.of("DATA_LOST", "DISK_GONE", "CHUNK_DUPLICATE", "REPORT_REFUSED");

    /** The fields that rest on observations of a rebuild, which EARLIER_FAULTS also stands for. */
    private static final List<String> OBSERVED_FIELDS = List.of("limits", "leastMs", "mostMs");

    /** These measure a second of the wall clock on a server, and a second of the log in the past. */
    private static final List<String> RATES = List.of("commandsPerSecond", "logBytesPerSecond", "allocatedPerSecond");

    /** Shares of the log: one that retention deletes, one that needs a history snapshot, and one near the end. */
    private static final double[] STOPS = {0.05, 0.65, 0.85};

    private static final double STOP_WIDTH = 0.15;
    private static final int STEPS = 8_000;
    private static final long TICK_INTERVAL_MS = TimeUnit.HOURS.toMillis(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final AtomicLong logTimeMs = new AtomicLong();
    private final AtomicLong skippedNs = new AtomicLong();
    private final List<Answer> answers = new ArrayList<>();

    @TempDir
    private Path directory;

    private record Answer(List<String> command, long position, Cli.Result live) {}

    static LongStream seeds() {
        final long first = Long.getLong("tests.seed", 1);
        return LongStream.range(first, first + (Boolean.getBoolean("tests.long") ? 5 : 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldAnswerAsTheServerDidAtThatPosition(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<LogEntry> log = simulate(seed);
        final long logBytes = log.getLast().position();
        final long keepBytes = logBytes / 2;
        try (StandaloneServer server = launch(log.getFirst(), keepBytes);
                ServerConnection connection = ServerConnection.of(server, TIMEOUT_NS);
                BlockingOperator operator =
                        BlockingOperator.connect(connection.newSession(Role.OPERATOR), TIMEOUT_NS)) {
            long sent = 0;
            for (final double stop : STOPS) {
                final long until = (long) (logBytes * (stop + random.nextDouble(STOP_WIDTH)));
                sendAll(log, sent, until, server, operator);
                sent = until;
                final int first = answers.size();
                askEverything(operator, random);
                answers.subList(first, answers.size()).forEach(this::assertSameInThePast);
            }
            sendAll(log, sent, logBytes, server, operator);
        }

        final long oldest =
                JournalHistory.rangesOf(directory).getFirst().first().position();
        final long oldestForRecovery =
                new SnapshotStore(directory).list().getLast().position();
        final List<Long> positions = answers.stream().map(Answer::position).toList();
        assertThat(positions.getFirst()).as("deleted").isLessThan(oldest);
        assertThat(positions)
                .as("reached only through a history snapshot: %d to %d", oldest, oldestForRecovery)
                .anyMatch(position -> position >= oldest && position < oldestForRecovery);
        for (final Answer answer : answers) {
            if (answer.position() >= oldest) {
                assertSameInThePast(answer);
            } else {
                assertThat(inThePast(answer).errorLine(ExitCode.FAILED))
                        .contains("is before the start", "which covers");
            }
        }
    }

    /** Returns a long log. A simulation may lose its state, and then returns only the log since. */
    private static List<LogEntry> simulate(final long seed) {
        return LongStream.iterate(seed * 1_000, next -> next + 1)
                .mapToObj(each ->
                        Simulation.record(SimulationOptions.of(each, STEPS)).log())
                .filter(log -> log.size() > STEPS / 2)
                .findFirst()
                .orElseThrow();
    }

    private StandaloneServer launch(final LogEntry start, final long keepBytes) {
        final ClusterStartDecoder cluster =
                new ClusterStartDecoder().wrapAndApplyHeader(start.frame(), 0, new MessageHeaderDecoder());
        logTimeMs.set(start.timestampMs());
        final StandaloneServer.Context context = new StandaloneServer.Context()
                .directory(directory)
                .clusterId(new UUID(cluster.clusterHigh(), cluster.clusterLow()))
                .limits(Limits.small())
                .idleStrategy(IdleStrategyKind.BACKOFF)
                .endpoint("localhost:0")
                .epochClock(logTimeMs::get)
                .nanoClock(() -> System.nanoTime() + skippedNs.get())
                .tickIntervalMs(TICK_INTERVAL_MS)
                .snapshots(new SnapshotSettings(keepBytes / 6, 1, keepBytes, 0));
        context.journal()
                .syncLevel(SyncLevel.PROCESS)
                .cycleBytes(keepBytes / 8)
                .blockBytes(8 << 20)
                .reserveBytes(0);
        context.media().termBufferLength(1 << 20).livenessTimeoutNs(TIMEOUT_NS);
        context.sessions().maxSessions(256).sessionTimeoutNs(TimeUnit.DAYS.toNanos(10_000));
        return StandaloneServer.launch(context);
    }

    /** Sends the entries between two positions, and waits for each snapshot, so that all machines take as many. */
    private void sendAll(
            final List<LogEntry> log,
            final long from,
            final long to,
            final StandaloneServer server,
            final BlockingOperator operator) {
        final SnapshotStore store = new SnapshotStore(directory);
        final long intervalBytes = server.context().snapshots().intervalBytes();
        for (final LogEntry entry : log) {
            if (entry.position() > from && entry.position() <= to) {
                send(entry, operator);
                while (server.journalPosition() >= store.newestPosition() + intervalBytes) {
                    operator.status();
                }
            }
        }
    }

    /** Sends a client's command. The server makes its own entries, and ticks only when its clocks are advanced. */
    private void send(final LogEntry entry, final BlockingOperator operator) {
        if (entry.templateId() == TickDecoder.TEMPLATE_ID && entry.timestampMs() != logTimeMs.get()) {
            logTimeMs.set(entry.timestampMs());
            skippedNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(TICK_INTERVAL_MS));
            while (operator.status().timeMs() != entry.timestampMs()) {
                Thread.onSpinWait();
            }
        } else if (entry.sessionId() != 0
                && Templates.isCommand(entry.templateId())
                && entry.frame().capacity() >= 64) {
            final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
            frame.putBytes(0, entry.frame(), 0, entry.frame().capacity());
            operator.call(frame, 0, entry.frame().capacity());
        }
    }

    private void askEverything(final BlockingOperator operator, final SplittableRandom random) {
        final String node = anyOf(operator.nodes().stream().map(NodeRow::node), random);
        final String chunk = anyOf(operator.chunks().stream().map(ChunkRow::chunk), random);
        final String em = anyOf(operator.ems().stream().map(EmRow::em), random);
        for (final String line : COMMANDS) {
            final String filled = line.replace(" NODE", " " + node)
                    .replace(" CHUNK", " " + chunk)
                    .replace(" EM", " " + em);
            // The text of a health report cannot be compared field by field.
            final boolean isJson = line.matches("status|health|top|recover status") || random.nextInt(3) > 0;
            ask(isJson ? filled + " --json" : filled, operator);
        }
    }

    private static String anyOf(final Stream<Integer> ids, final SplittableRandom random) {
        final List<Integer> all = ids.toList();
        return all.isEmpty() ? "1" : Integer.toUnsignedString(all.get(random.nextInt(all.size())));
    }

    private void ask(final String line, final BlockingOperator operator) {
        final List<String> command = List.of(line.split(" ", -1));
        final long position = operator.status().position();
        final Cli.Result live = run(command, "--timeout", "60");
        // The end of the previous command's session may have been logged since, and only 'status' shows that.
        answers.add(new Answer(
                command, line.startsWith("status") ? live.json().get("position").longValue() : position, live));
    }

    private Cli.Result inThePast(final Answer answer) {
        return run(answer.command(), "--at", Long.toString(answer.position()));
    }

    private Cli.Result run(final List<String> command, final String... more) {
        return Cli.run(Stream.of(command, List.of("--dir", directory.toString()), List.of(more))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    private void assertSameInThePast(final Answer answer) {
        final Cli.Result past = inThePast(answer);
        final String what = answer.command() + " at " + answer.position() + "; " + past.err();
        assertThat(past.status()).as(what).isEqualTo(answer.live().status());
        if (!past.out().contains("\"notKnown\"")) {
            assertThat(past.out()).as(what).isEqualTo(answer.live().out());
            return;
        }
        final ObjectNode replayed = (ObjectNode) Cli.parse(past.out());
        final ObjectNode live = (ObjectNode) Cli.parse(answer.live().out());
        final List<String> notKnown = replayed.remove("notKnown").findValuesAsString("code");
        assertThat(notKnown).contains("MEMBERS", "SERVER_FAULTS");
        assertThat(replayed.get("findings").findValuesAsString("code")).doesNotContainAnyElementsOf(SERVER_FINDINGS);
        for (final String field : MEMBER_FIELDS) {
            if (live.has(field)) {
                assertThat(replayed.get(field).isNull()).as(field).isTrue();
                live.putNull(field);
            }
        }
        final Set<String> excused = new HashSet<>(SERVER_FINDINGS);
        if (notKnown.contains("EARLIER_FAULTS")) {
            excused.addAll(REPORTED_FINDINGS);
            excused.add("RECOVERY_SLOTS_IDLE");
            if (answer.command().contains("recover")) {
                replayed.remove(OBSERVED_FIELDS);
                live.remove(OBSERVED_FIELDS);
            }
        }
        for (final String code : excused) {
            // The past may know only some of the affected components, but it must not invent one.
            assertThat(concerns(replayed, code)).as("%s of %s", code, what).isSubsetOf(concerns(live, code));
        }
        removeFindings(live, excused);
        removeFindings(replayed, excused);
        replayed.remove(RATES);
        live.remove(RATES);
        assertThat(replayed.propertyNames()).as(what).containsExactlyElementsOf(live.propertyNames());
        for (final String field : live.propertyNames()) {
            assertThat(replayed.get(field)).as("%s of %s", field, what).containsExactlyElementsOf(live.get(field));
            assertThat(replayed.get(field).toString())
                    .as("%s of %s", field, what)
                    .isEqualTo(live.get(field).toString());
        }
    }

    private static List<JsonNode> concerns(final JsonNode page, final String code) {
        return page.get("findings")
                .valueStream()
                .filter(finding -> finding.get("code").stringValue().equals(code))
                .flatMap(finding -> finding.get("concerns").valueStream())
                .toList();
    }

    /** Also recomputes the overall level, which follows from the findings. */
    private static void removeFindings(final ObjectNode page, final Set<String> codes) {
        final ArrayNode findings = (ArrayNode) page.get("findings");
        if (findings.removeIf(finding -> codes.contains(finding.get("code").stringValue()))
                .isEmpty()) {
            page.put("health", "ok");
        } else {
            page.set("health", findings.get(0).get("level"));
        }
    }
}
