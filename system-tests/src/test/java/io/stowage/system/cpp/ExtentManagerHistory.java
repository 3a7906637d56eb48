package io.stowage.system.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReportSpaceBeginDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Drives one extent manager client through a seeded random scenario against a real engine, and records every frame and
 * callback, so that the Java and C++ clients can be compared. A {@link Table} acts at random, chunks are added and
 * become unresponsive, the network applies back pressure and delays or drops frames, and sessions end.
 */
final class ExtentManagerHistory implements Puppet, LocalEngine.Observer, AutoCloseable {
    static final long MIB = 1 << 20;
    static final int CHUNKS = 8;

    private static final int EM = 7;
    private static final long CAPABILITIES = 5;
    private static final int MAX_FRAME_LENGTH = 8 << 10;
    private static final long CHUNK_BYTES = 64 * MIB;
    private static final long KEEP_ALIVE_MS = 2_000;

    /**
     * Callbacks whose first argument is a correlation ID. It is not recorded, because the two clients number their
     * requests differently.
     */
    private static final Set<String> CORRELATED_CALLBACKS = Set.of("reserved", "givenBack", "refused", "unknown");

    /** Callbacks without side effects. They are not recorded, because the two clients make them in different orders. */
    private static final Set<String> UNORDERED = Set.of("bytesOf", "verified", "localBytes");

    private static final List<SurvivalRule> RULES =
            List.of(SurvivalRule.NONE, SurvivalRule.RACK, SurvivalRule.NONE, SurvivalRule.ZONE, SurvivalRule.BRICK);

    private final SurvivalRule rule;
    private final Random random;
    private final List<String> transcript = new ArrayList<>();

    /**
     * The segments that were considered for a move during the current series of polls. They join the transcript after
     * it, because Java's extra poll for a report would otherwise put the end of that report at another place among them.
     */
    private final List<String> picks = new ArrayList<>();

    private final LocalEngine server;
    private final Operator operator;
    private final Table table;
    private final Queue<byte[]> toServer = new ArrayDeque<>();
    private final Queue<byte[]> toClient = new ArrayDeque<>();
    private final List<byte[]> fragments = new ArrayList<>();

    /** For each chunk that sends keepalives, the log position in its latest acknowledgement, or -1 before the first. */
    private final Map<Integer, Long> fences = new TreeMap<>();

    private Puppet puppet = (name, _) -> {
        throw new AssertionError(name);
    };
    private int chunks;
    private long nowMs;
    private long keepAliveAtMs;
    private long session = 1_000;
    private boolean isConnected;
    private long connectAtMs;
    private long repliesHeldUntilMs;
    private int frameBudget;
    private int lossPercent;

    /**
     * Whether this step polls only once. That leaves work for the next step, so that the table changes during a scan.
     */
    private boolean pollsOnce;

    ExtentManagerHistory(final long seed, final int level) {
        random = new Random(seed);
        rule = level == FeatureLevel.NEWEST ? RULES.get((int) (seed % RULES.size())) : SurvivalRule.NONE;
        table = new Table(random, this::callAndRecord);
        server = new LocalEngine(new Engine(Limits.small(), level), 1_000_000)
                .observe(this)
                .start(1, 2, seed);
        operator = new Operator(random, server, transcript::add);
        configure(ConfigKey.EXTENT_BYTES, MIB);
        if (level == FeatureLevel.NEWEST) {
            configure(ConfigKey.RECOVER_DELAY_MS, 5_000);
            configure(ConfigKey.MASS_FAILURE_HOLD_MS, 5_000);
            configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 2);
            configure(ConfigKey.SINK_LIMIT_PER_CHUNK, 2);
            configure(ConfigKey.TOPOLOGY_STABLE_MS, 5_000);
            configure(ConfigKey.BALANCE_PERIOD_MS, 10_000);
        }
        while (chunks < CHUNKS) {
            addChunk();
        }
    }

    /**
     * Drives the client through {@code steps} random steps, lets all activity finish, and returns the transcript of its
     * frames, calls and callbacks.
     */
    List<String> run(final Puppet extentManager, final int steps) {
        puppet = extentManager;
        start();
        for (int step = 0; step < steps; step++) {
            frameBudget = random.nextInt(8) == 0 ? random.nextInt(3) : Integer.MAX_VALUE;
            lossPercent = random.nextInt(25) == 0 ? 50 : 0;
            pollsOnce = random.nextInt(4) == 0;
            if (step == steps / 3 && rule != SurvivalRule.NONE) {
                // By now there is data that does not meet the rule.
                configure(ConfigKey.SURVIVE_LOSS_OF, rule.value());
            }
            injectRandomEvent();
            operator.act();
            table.act(chunks);
            advance(random.nextInt(400));
            callAndRecord("state");
            if (step % 100 == 0) {
                transcript.add("sums " + space());
            }
        }
        frameBudget = Integer.MAX_VALUE;
        lossPercent = 0;
        pollsOnce = false;
        for (int second = 0; second < 60; second++) {
            table.quiesce();
            advance(1_000);
        }
        callAndRecord("report");
        for (int second = 0; second < 10; second++) {
            advance(1_000);
        }
        transcript.add("sums " + space());
        return transcript;
    }

    void verify() {
        server.engine().verify();
        assertThat(space()).isNotEmpty().allSatisfy(row -> {
            assertThat(row.thick()).isEqualTo(table.bytes(row.chunk(), row.tier(), false));
            assertThat(row.thinNominal()).isEqualTo(table.bytes(row.chunk(), row.tier(), true));
            assertThat(row.thickPending() + row.thinPending() + row.thickRx() + row.thinRx())
                    .isZero();
        });
    }

    private void configure(final ConfigKey key, final long value) {
        server.require(server.configure(Operator.SENDER, key, value));
    }

    private void addChunk() {
        // Some nodes have two chunks.
        final int node = chunks % 5 == 4 ? chunks - 1 : chunks;
        final IpAddresses.Words ip = IpAddresses.parse((node % 2 == 0 ? "10.0.0." : "fd00:1:2:3:4:5:6:") + (node + 1));
        if (node == chunks) {
            server.require(server.registerNode(Operator.SENDER, ip, "n" + node, "z", "r0", ""));
        }
        server.require(server.registerChunk(Operator.SENDER, ip, 10_000 + chunks, "", CHUNK_BYTES, CAPABILITIES));
        chunks = server.registeredChunk();
        fences.put(chunks, -1L);
    }

    /**
     * Starts or restarts the client with random settings. Its incarnation may be too old, as after a clock was set
     * back.
     */
    private void start() {
        final int maxCopies = random.nextBoolean() ? 0 : 3;
        final long incarnation = random.nextInt(1_000) + 1L;
        final long[] sizes = Numbers.of(3 + random.nextInt(20), 24, 6, maxCopies);
        // Sometimes act as an older application that uses neither pool modes nor spread reports.
        final boolean isModern = random.nextInt(6) != 0;
        final long[] features = Numbers.of(CAPABILITIES, Numbers.flag(isModern));
        callAndRecord(
                "start",
                Numbers.join(Numbers.of(EM, incarnation), sizes, features, Numbers.of(MAX_FRAME_LENGTH, 1, 2)));
        if (isModern) {
            // The argument is the write quorum.
            callAndRecord("reportSpread", (sizes[0] + incarnation) % 4);
        }
        table.onStart();
    }

    private void injectRandomEvent() {
        final int dice = random.nextInt(1_000);
        if (dice < 15) {
            disconnect(random.nextInt(4) == 0 ? 35_000 : random.nextInt(2_000));
        } else if (dice < 19) {
            disconnect(0);
            start();
        } else if (dice < 60) {
            repliesHeldUntilMs = nowMs + random.nextInt(random.nextInt(6) == 0 ? 8_000 : 1_500);
        } else if (dice < 66 && fences.size() > CHUNKS - 3) {
            fences.remove(1 + random.nextInt(chunks));
        } else if (dice < 69) {
            fences.putIfAbsent(1 + random.nextInt(chunks), -1L);
        } else if (dice < 73) {
            addChunk();
        } else if (dice < 75) {
            server.removeEm(Operator.SENDER, EM);
        }
    }

    private void disconnect(final long forMs) {
        if (isConnected) {
            isConnected = false;
            toServer.clear();
            toClient.clear();
            server.closeSession(session++);
            callAndRecord("disconnect");
            connectAtMs = nowMs + forMs;
        }
    }

    /**
     * Advances time, delivers pending frames and polls the client. Replies to the frames that it sends arrive in the
     * next step, after the table has acted again.
     */
    private void advance(final long ms) {
        nowMs += ms;
        server.tick(ms);
        if (nowMs >= keepAliveAtMs) {
            keepAliveAtMs = nowMs + KEEP_ALIVE_MS;
            fences.replaceAll(this::keepAlive);
        }
        if (!isConnected && nowMs >= connectAtMs) {
            isConnected = true;
            callAndRecord("connect");
        }
        while (nowMs >= repliesHeldUntilMs && !toClient.isEmpty()) {
            final byte[] frame = toClient.remove();
            if (random.nextInt(100) >= lossPercent) {
                puppet.call("frame", Numbers.join(Numbers.of(nowMs), Numbers.ofBytes(frame)));
            }
        }
        long work;
        do {
            work = puppet.call("poll", nowMs)[0];
            // Always finish a report, because Java may need one more poll for it than C++, which sends nothing.
        } while (work > 0 && (!pollsOnce || puppet.call("state")[1] != 0));
        transcript.addAll(picks);
        picks.clear();
        while (!toServer.isEmpty()) {
            final byte[] frame = toServer.remove();
            if (random.nextInt(100) >= lossPercent) {
                server.send(session, new UnsafeBuffer(frame), frame.length);
            }
        }
    }

    private long keepAlive(final int chunk, final long fence) {
        final KeepAliveWriter keepAlive = server.keepAlive(new Sender(Role.CHUNK, chunk, 1, 10L + chunk), fence);
        keepAlive.fields().capabilities(CAPABILITIES);
        keepAlive.tier(Tier.CAPACITY, CHUNK_BYTES).thinUsedNormal(table.bytes(chunk, Tier.CAPACITY, true) / 2);
        keepAlive.tier(Tier.PERFORMANCE, CHUNK_BYTES / 4);
        server.require(server.submit(keepAlive.encodedLength()));
        return server.fence();
    }

    private List<SpaceRow> space() {
        return operator.queries().space();
    }

    private long[] callAndRecord(final String name, final long... numbers) {
        final long[] answer = puppet.call(name, numbers);
        final boolean isRequest =
                Set.of("reserve", "giveBack", "owners", "chunks").contains(name) && answer[0] > 0;
        transcript.add(name + " = " + (isRequest ? "sent" : Arrays.toString(answer)));
        return answer;
    }

    /**
     * Handles the extent manager client's callback {@code name} with the arguments {@code numbers}, and returns its
     * result. Adds it to the transcript unless it is in {@code UNORDERED}.
     */
    @Override
    public long[] call(final String name, final long... numbers) {
        if (name.equals("offer")) {
            return Numbers.of(Numbers.flag(offer(new Numbers(numbers).restAsBytes())));
        }
        if (!UNORDERED.contains(name)) {
            final int from = CORRELATED_CALLBACKS.contains(name) ? 1 : 0;
            final List<String> lines = name.equals("movable") ? picks : transcript;
            lines.add("on " + name + " " + Arrays.toString(Arrays.copyOfRange(numbers, from, numbers.length)));
        }
        if (name.equals("copy")) {
            transcript.add("on "
                    + List.of("ownCopy", "balanceCopy", "spreadCopy", "localityCopy")
                            .get((int) numbers[1]));
        }
        return table.onCallback(name, new Numbers(numbers));
    }

    /**
     * Queues a frame for the server and adds it to the transcript. The rows of a space report are held back until its
     * end, to be sorted. Returns false, without taking the frame, to simulate back pressure.
     */
    private boolean offer(final byte[] bytes) {
        if (frameBudget == 0) {
            return false;
        }
        frameBudget--;
        final int templateId =
                new MessageHeaderDecoder().wrap(new UnsafeBuffer(bytes), 0).templateId();
        if (templateId == ReportSpaceRowsDecoder.TEMPLATE_ID) {
            fragments.add(bytes);
            return true;
        }
        if (templateId == ReportSpaceBeginDecoder.TEMPLATE_ID) {
            fragments.clear();
        } else if (templateId == ReportSpaceEndDecoder.TEMPLATE_ID) {
            sortRows();
            fragments.forEach(this::send);
        }
        send(bytes);
        return true;
    }

    /**
     * Sorts the rows of a space report across its fragments. Clients may send rows in any order, but the engine's
     * balance moves depend on it, so both engines must get the same order.
     */
    private void sortRows() {
        final int first = MessageHeaderEncoder.ENCODED_LENGTH
                + ReportSpaceRowsDecoder.BLOCK_LENGTH
                + ReportSpaceRowsDecoder.RowsDecoder.sbeHeaderSize();
        final int length = ReportSpaceRowsDecoder.RowsDecoder.sbeBlockLength();
        final Queue<byte[]> rows = new PriorityQueue<>(Arrays::compare);
        for (final byte[] fragment : fragments) {
            for (int at = first; at < fragment.length; at += length) {
                rows.add(Arrays.copyOfRange(fragment, at, at + length));
            }
        }
        for (final byte[] fragment : fragments) {
            for (int at = first; at < fragment.length; at += length) {
                System.arraycopy(rows.remove(), 0, fragment, at, length);
            }
        }
    }

    private void send(final byte[] bytes) {
        toServer.add(bytes);
        transcript.add(Transcripts.lineOf(bytes));
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        if (sessionId == session) {
            toClient.add(Numbers.copyOf(buffer, offset, length));
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (isConnected && role == Role.EXTENT_MANAGER) {
            onReply(session, buffer, offset, length);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
