package io.stowage.system.cpp;

import static io.stowage.system.cpp.Numbers.flag;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.chunk.internal.BootId;
import io.stowage.client.chunk.internal.ChunkProtocol;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Safeguard;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Adapts the Java SDK's {@link ChunkProtocol} to the calls and callbacks of {@code cpp/test/chunk_puppet.cpp}. */
final class JavaChunkPuppet implements Puppet, ChunkListener, FrameSink {
    private final Puppet listener;
    private @Nullable ChunkProtocol current;

    JavaChunkPuppet(final Puppet listener) {
        this.listener = listener;
    }

    @Override
    public long[] call(final String name, final long... numbers) {
        final Numbers arguments = new Numbers(numbers);
        if (name.equals("start")) {
            current = start(arguments);
            return Numbers.of();
        }
        final ChunkProtocol protocol = requireNonNull(current);
        switch (name) {
            case "poll" -> {
                return Numbers.of(protocol.poll(MILLISECONDS.toNanos(arguments.next())));
            }
            case "frame" -> {
                final long nowNs = MILLISECONDS.toNanos(arguments.next());
                final UnsafeBuffer frame = new UnsafeBuffer(arguments.restAsBytes());
                protocol.onFrame(frame, 0, frame.capacity(), nowNs);
            }
            case "connect" -> protocol.onConnected(this);
            case "disconnect" -> protocol.onDisconnected();
            case "findPeers" -> protocol.findPeers();
            case "diskGone" -> protocol.diskGone(new String(arguments.restAsBytes(), UTF_8));
            case "state" -> {}
            default -> throw new AssertionError(name);
        }
        return Numbers.of(
                ChunkHistory.STATES.indexOf(protocol.state()), protocol.chunk(), flag(protocol.isDiskGoneTold()));
    }

    /**
     * Creates the chunk's protocol state machine as {@code ChunkClient} does. The arguments are node, port,
     * incarnation, whether there is a data directory, and the stored chunk ID, node and port.
     */
    private ChunkProtocol start(final Numbers arguments) {
        final int node = arguments.nextInt();
        final int port = arguments.nextInt();
        final long incarnation = arguments.next();
        final boolean hasDirectory = arguments.next() != 0;
        final int chunk = arguments.nextInt();
        final CommandIdentity identity = new CommandIdentity(Role.CHUNK, chunk, incarnation);
        identity.cluster(1, 2);
        final ChunkRegistration registration =
                new ChunkRegistration("n" + node, "10.0.0." + node, "z", "r", "", port, "", 1 << 30, 5);
        final ChunkProtocol protocol =
                ChunkProtocol.create(ChunkSettings.DEFAULTS, registration, identity, this::measure, this);
        protocol.bootId(BootId.ofKernel());
        protocol.storedId(Safeguard.WAIVED);
        if (hasDirectory) {
            protocol.register();
        }
        if (chunk != 0 && (arguments.next() != node || arguments.next() != port)) {
            protocol.insistOnId();
        }
        return protocol;
    }

    private void measure(final ChunkMeasurement measurement) {
        final Numbers arguments = new Numbers(listener.call("measure"));
        measurement.tier(Tier.CAPACITY, arguments.next(), 0, 0, 0);
        final long reads = arguments.next();
        if (reads != 0) {
            measurement.load(reads, 0, 0, 0);
        }
        while (arguments.hasMore()) {
            measurement.peer(arguments.nextInt(), arguments.next(), arguments.nextInt());
        }
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        return listener.call("offer", Numbers.ofBytes(Numbers.copyOf(buffer, offset, length)))[0] == 0
                ? OfferCode.BACK_PRESSURED
                : 1;
    }

    @Override
    public int maxFrameLength() {
        return Short.MAX_VALUE;
    }

    @Override
    public void onPeers(final FindPeersReplyDecoder.PeersDecoder peers) {
        final LongStream.Builder values = LongStream.builder();
        for (final FindPeersReplyDecoder.PeersDecoder peer : peers) {
            values.add(peer.chunk()).add(peer.port());
            values.add(peer.complained().value()).add(peer.complains().value());
            IpAddresses.format(peer.ip().high(), peer.ip().low()).chars().forEach(values::add);
        }
        listener.call("peers", values.build().toArray());
    }

    @Override
    public void onRegistered(final int chunk, final int node) {
        listener.call("registered", chunk, node);
    }

    @Override
    public void onAck(final long fence, final Health health, final AdminState adminState, final Isolation isolation) {
        listener.call("ack", fence, health.value(), adminState.value(), isolation.value());
    }

    @Override
    public void onRefused(final ResultCode result, final Reason reason, final long expected, final long found) {
        listener.call("refused", result.value(), reason.value(), expected, found);
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        listener.call("stopped", result.value(), reason.value(), expected, found);
    }

    @Override
    public void onCapabilities(final long enabled) {
        listener.call("capabilities", enabled);
    }

    @Override
    public void onTopology(final long topologyVersion, final long nodeMapVersion) {
        listener.call("topology", topologyVersion, nodeMapVersion);
    }
}
