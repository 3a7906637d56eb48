package io.stowage.codecs.wire;

import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkEncoder;
import io.stowage.codecs.RegisterNodeEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes {@code RegisterNode} and {@code RegisterChunk} at offset 0 of a buffer. Fields that are not set are zero.
 * Reusable. Not thread-safe.
 */
public final class RegistrationWriter {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final RegisterNodeEncoder node = new RegisterNodeEncoder();
    private final RegisterChunkEncoder chunk = new RegisterChunkEncoder();

    /**
     * Encodes a {@code RegisterNode} message.
     *
     * @param brick the chassis within the rack; empty for none.
     * @return the message, whose command header the caller must fill in.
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
     * Encodes a {@code RegisterChunk} message.
     *
     * @param pool the pool name; empty for the default pool.
     * @return the message, whose command header the caller must fill in; its other fields are zero.
     */
    public RegisterChunkEncoder chunk(
            final MutableDirectBuffer buffer, final IpAddresses.Words ip, final int port, final String pool) {
        Blank.message(chunk, buffer, messageHeader).ip().high(ip.high()).low(ip.low());
        return chunk.port(IpAddresses.port(port)).pool(pool);
    }
}
