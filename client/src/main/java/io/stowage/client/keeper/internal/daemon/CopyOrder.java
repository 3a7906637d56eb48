package io.stowage.client.keeper.internal.daemon;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.stowage.client.keeper.Chunk;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import java.nio.ByteBuffer;

/**
 * The data of a request to copy a block. It travels as bytes, so that a transport needs no further field.
 *
 * <pre>
 * | generation: 8 | chunk: 4 | port: 4 | tier: 1 | covers block: 1 | IP address |
 * </pre>
 *
 * @param source of which only the ID and the address arrive.
 * @param tier that of the source's segment.
 * @param generation what the source's segment must have.
 * @param coversBlock whether the zeros that the source omits must be written too.
 */
@SuppressWarnings("doclint:missing")
public record CopyOrder(Chunk source, Tier tier, long generation, boolean coversBlock) {
    private static final int FIXED_BYTES = 18;

    public byte[] encode() {
        final byte[] ip = source.ip().getBytes(US_ASCII);
        return ByteBuffer.allocate(FIXED_BYTES + ip.length)
                .putLong(generation)
                .putInt(source.id())
                .putInt(source.port())
                .put((byte) tier.value())
                .put((byte) (coversBlock ? 1 : 0))
                .put(ip)
                .array();
    }

    public static CopyOrder decode(final byte[] data) {
        if (data.length <= FIXED_BYTES) {
            throw new IllegalArgumentException("a copy does not name its source");
        }
        final ByteBuffer bytes = ByteBuffer.wrap(data);
        final long generation = bytes.getLong();
        final String ip = new String(data, FIXED_BYTES, data.length - FIXED_BYTES, US_ASCII);
        final Chunk source =
                new Chunk(bytes.getInt(), ip, bytes.getInt(), Health.HEALTHY, AdminState.IN_USE, Isolation.NONE);
        return new CopyOrder(source, Tier.get(bytes.get()), generation, bytes.get() != 0);
    }
}
