package io.stowage.bench.engine;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.RegisterNodeEncoder;
import io.stowage.codecs.RemoveEmEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.RegistrationWriter;

/** Who belongs to the cluster: nodes and chunks registered, extent managers connected and removed, and its settings. */
public final class Members {
    private static final int PORT = 10_000;

    private final EngineHost host;
    private final RegistrationWriter registrations = new RegistrationWriter();
    private final ConnectEmEncoder connect = new ConnectEmEncoder();
    private final ConnectEmReplyDecoder connected = new ConnectEmReplyDecoder();
    private final EmHeartbeatEncoder heartbeat = new EmHeartbeatEncoder();
    private final RemoveEmEncoder remove = new RemoveEmEncoder();

    /** Encodes for an engine. */
    public Members(final EngineHost host) {
        this.host = host;
    }

    /**
     * Registers a node with a chunk in the default pool. Makes garbage.
     *
     * @param index of the chunk, from 0.
     */
    public int register(final Sender operator, final FleetShape shape, final int index) {
        final IpAddresses.Words ip = IpAddresses.parse(shape.ip(index));
        final RegisterNodeEncoder node =
                registrations.node(host.buffer(), ip, "n" + index, shape.zone(index), shape.rack(index), "");
        host.address(node.header(), operator);
        require(host.submit(operator, node.encodedLength()));
        final RegisterChunkEncoder chunk = registrations.chunk(host.buffer(), ip, PORT, "");
        host.address(chunk.header(), operator);
        require(host.submit(operator, chunk.encodedLength()));
        return (int) new RegisterChunkReplyDecoder()
                .wrapAndApplyHeader(host.reply(), 0, host.replyMessageHeader())
                .chunk();
    }

    /** Changes a setting of the cluster. Makes garbage. */
    public void configure(final Sender operator, final ConfigKey key, final long value) {
        final SetConfigEncoder encoder = Blank.message(new SetConfigEncoder(), host.buffer(), host.messageHeader());
        host.address(encoder.header(), operator);
        require(host.submit(operator, encoder.value(value).key(key).encodedLength()));
    }

    /**
     * An extent manager makes itself known with its incarnation.
     *
     * @return how it was answered; the version of its last report is {@link #lastVersion()}.
     */
    public ResultCode connect(final Sender sender) {
        Blank.message(connect, host.buffer(), host.messageHeader());
        host.address(connect.header(), sender);
        return host.submit(sender, connect.encodedLength());
    }

    /** The last version of the last answer to a connect, which was OK: space version; 0: no report yet. */
    public long lastVersion() {
        return connected
                .wrapAndApplyHeader(host.reply(), 0, host.replyMessageHeader())
                .lastVersion();
    }

    /** An extent manager is alive. */
    public ResultCode heartbeat(final Sender sender) {
        Blank.message(heartbeat, host.buffer(), host.messageHeader());
        host.address(heartbeat.header(), sender);
        heartbeat.quotasCount(0);
        heartbeat.unusableCount(0);
        return host.submit(sender, heartbeat.encodedLength());
    }

    /** An extent manager is forgotten. */
    public ResultCode remove(final Sender operator, final int em) {
        Blank.message(remove, host.buffer(), host.messageHeader());
        host.address(remove.header(), operator);
        return host.submit(operator, remove.em(em).encodedLength());
    }

    private static void require(final ResultCode result) {
        if (result != ResultCode.OK) {
            throw new IllegalStateException("the cluster cannot be made: a command was answered " + result);
        }
    }
}
