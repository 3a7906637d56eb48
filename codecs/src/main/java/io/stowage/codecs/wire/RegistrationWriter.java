package io.stowage.codecs.wire;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RegisterNodeEncoder;
import org.agrona.MutableDirectBuffer;

/** Writes {@code RegisterNode} and {@code RegisterChunk}, at offset 0 of a buffer. What is not told is zero. Reusable. Not thread-safe. */
public final class RegistrationWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final RegisterNodeEncoder node = new RegisterNodeEncoder();
    private final RegisterChunkEncoder chunk = new RegisterChunkEncoder();

    /**
     * Writes a node.
     *
     * @param brick in the rack; empty: none.
     * @return the message, whose header is to be filled by the sender.
     */
    public RegisterNodeEncoder node(
            final MutableDirectBuffer buffer,
            final IpAddresses.Words ip,
            final String name,
            final String zone,
            final String rack,
            final String brick) {
        Blank.message(node, buffer, messageHeader).dataIp().high(ip.high()).low(ip.low());
        return node.name(name).zone(zone).rack(rack).brick(brick);
    }

    /**
     * Writes a chunk.
     *
     * @param pool that it belongs to; empty: the default pool.
     * @return the message, whose header is to be filled by the sender, and whose other fields are zero.
     */
    public RegisterChunkEncoder chunk(
            final MutableDirectBuffer buffer, final IpAddresses.Words ip, final int port, final String pool) {
        Blank.message(chunk, buffer, messageHeader).ip().high(ip.high()).low(ip.low());
        return chunk.port(IpAddresses.port(port)).pool(pool);
    }
}
