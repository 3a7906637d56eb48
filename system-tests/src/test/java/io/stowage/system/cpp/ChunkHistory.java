package io.stowage.system.cpp;

import static io.stowage.system.cpp.Numbers.flag;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.Limits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Drives one chunk client through a seeded random scenario against a real engine, and records every frame and callback,
 * so that the Java and C++ clients can be compared. The client restarts with and without a stored ID, its disk is
 * replaced, moved and lost, it probes peers, the network drops and delays frames, and the server loses its state.
 */
final class ChunkHistory implements Puppet, LocalEngine.Observer, AutoCloseable {
    /** The client's states, in the order of the C++ enum. */
    static final List<ChunkState> STATES = List.of(
            ChunkState.DISCONNECTED,
            ChunkState.REGISTER_NODE,
            ChunkState.AWAIT_NODE,
            ChunkState.REGISTER_CHUNK,
            ChunkState.AWAIT_CHUNK,
            ChunkState.REOPEN,
            ChunkState.ALIVE,
            ChunkState.STOPPED);

    private static final int OTHERS = 3;
    private static final long SESSION = 1_000;
    private static final long[] NO_IDENTITY = {0, 0, 0};

    private final Random random;
    private final int level;
    private final List<String> transcript = new ArrayList<>();
    private final Queue<byte[]> toServer = new ArrayDeque<>();
    private final Queue<byte[]> toClient = new ArrayDeque<>();
    private LocalEngine server;
    private long nowMs;
    private long repliesHeldUntilMs;
    private boolean isCongested;

    private int node = 10;
    private int port = 10_201;
    private boolean hasDirectory;

    /** The identity stored on the simulated disk: chunk ID, node and port. */
    private long[] identity = NO_IDENTITY;

    ChunkHistory(final long seed, final int level) {
        random = new Random(seed);
        this.level = level;
        server = newServer();
    }

    List<String> run(final Puppet daemon, final int steps) {
        start(daemon);
        for (int step = 0; step < steps; step++) {
            isCongested = random.nextInt(10) == 0;
            injectRandomEvent(daemon);
            advance(daemon, random.nextInt(1_500));
        }
        server.engine().verify();
        return transcript;
    }

    private LocalEngine newServer() {
        final LocalEngine fresh = new LocalEngine(new Engine(Limits.small(), level), 1_000_000 + nowMs).start(1, 2, 3);
        for (int other = 1; other <= OTHERS; other++) {
            final IpAddresses.Words ip = IpAddresses.parse(other == 1 ? "fd00:1:2:3:4:5:6:7" : "10.0.0." + other);
            fresh.require(fresh.registerNode(Operator.SENDER, ip, "n" + other, "z", "r", ""));
            fresh.require(fresh.registerChunk(Operator.SENDER, ip, 10_000, "", ExtentManagerHistory.MIB, 5));
        }
        return fresh.observe(this);
    }

    private void start(final Puppet daemon) {
        toServer.clear();
        toClient.clear();
        hasDirectory = random.nextInt(5) != 0;
        // The incarnation may be too old, as after a clock was set back.
        final long[] settings = Numbers.of(node, port, 1 + random.nextInt(100_000), flag(hasDirectory));
        daemon.call("start", Numbers.join(settings, hasDirectory ? identity : NO_IDENTITY));
    }

    private void injectRandomEvent(final Puppet daemon) {
        final int dice = random.nextInt(1_000);
        if (dice < 25) {
            // Restart the daemon, sometimes with another disk or at another address.
            identity = dice < 5 ? NO_IDENTITY : identity;
            port += dice >= 5 && dice < 10 ? 1 : 0;
            node += dice >= 10 && dice < 13 ? 1 : 0;
            start(daemon);
        } else if (dice < 45) {
            toClient.clear();
            daemon.call("disconnect");
        } else if (dice < 65) {
            repliesHeldUntilMs = nowMs + random.nextInt(8_000);
        } else if (dice < 115) {
            daemon.call("findPeers");
        } else if (dice < 121) {
            // The text may be long enough to be truncated inside a multi-byte character.
            daemon.call(
                    "diskGone", Numbers.ofBytes(("x".repeat(dice % 3) + "€".repeat(dice % 2 * 50)).getBytes(UTF_8)));
        } else if (dice < 125) {
            server.close();
            server = newServer();
        } else if (dice < 127 && identity[0] > OTHERS) {
            server.removeChunk(Operator.SENDER, (int) identity[0]);
            server.completeRemoval(Operator.SENDER, (int) identity[0], false);
        }
    }

    private void advance(final Puppet daemon, final long ms) {
        nowMs += ms;
        server.tick(ms);
        for (int other = 1; other <= OTHERS; other++) {
            final Sender sender = new Sender(Role.CHUNK, other, 1, 10L + other);
            final KeepAliveWriter keepAlive = server.keepAlive(sender, -1);
            keepAlive.tier(Tier.CAPACITY, ExtentManagerHistory.MIB);
            server.submit(keepAlive.encodedLength());
            server.submit(
                    server.begin(new FindPeersEncoder(), sender).chunk(other).encodedLength());
        }
        while (nowMs >= repliesHeldUntilMs && !toClient.isEmpty()) {
            daemon.call("frame", Numbers.join(Numbers.of(nowMs), Numbers.ofBytes(toClient.remove())));
        }
        final long[] state = daemon.call("state");
        transcript.add("state " + Arrays.toString(state));
        if (state[2] != 0) {
            transcript.add("on diskGoneTold");
        }
        if (Arrays.asList(ChunkState.DISCONNECTED, ChunkState.REOPEN).contains(STATES.get((int) state[0]))) {
            identity = hasDirectory && state[1] != 0 ? Numbers.of(state[1], node, port) : identity;
            daemon.call("disconnect");
            daemon.call("connect");
        }
        long work;
        do {
            work = daemon.call("poll", nowMs)[0];
        } while (work > 0);
        while (!toServer.isEmpty()) {
            final byte[] frame = toServer.remove();
            if (random.nextInt(25) != 0) {
                server.send(SESSION, new UnsafeBuffer(frame), frame.length);
            }
        }
    }

    /**
     * Handles the chunk client's callback {@code name} with the arguments {@code numbers}, adds it to the transcript,
     * and returns its result. A frame refused with back pressure is not added.
     */
    @Override
    public long[] call(final String name, final long... numbers) {
        if (name.equals("offer")) {
            if (!isCongested) {
                final byte[] frame = new Numbers(numbers).restAsBytes();
                toServer.add(frame);
                transcript.add(Transcripts.lineOf(frame));
            }
            return Numbers.of(flag(!isCongested));
        }
        transcript.add("on " + name + " " + Arrays.toString(numbers));
        if (name.equals("refused") || name.equals("stopped")) {
            transcript.add("on " + name + Reason.get((int) numbers[1]));
        } else if (name.equals("peers") && numbers.length > 0 && numbers[2] != 0) {
            transcript.add("on complaintHeard");
        } else if (name.equals("measure")) {
            return Numbers.join(
                    Numbers.of(64 * ExtentManagerHistory.MIB, random.nextInt(3)),
                    random.nextBoolean() ? Numbers.of() : Numbers.of(1 + random.nextInt(OTHERS), 900, 1_000));
        }
        return Numbers.of();
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        if (sessionId == SESSION) {
            toClient.add(Numbers.copyOf(buffer, offset, length));
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (role == Role.CHUNK) {
            onReply(SESSION, buffer, offset, length);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
