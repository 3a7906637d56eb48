package io.stowage.server.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Collects the records of batches. */
final class Records implements BatchReader.Handler {
    /** A record with its payload in hexadecimal. The client is negative if it opens or closes a session. */
    record Entry(int client, String payload) {}

    private final List<Entry> entries = new ArrayList<>();

    static List<Entry> of(final Batch batch) {
        return of(new BatchReader(), bytesOf(batch.buffer(), 0, batch.length()));
    }

    static List<Entry> of(final BatchReader reader, final byte[] batch) {
        final Records records = new Records();
        reader.read(new UnsafeBuffer(batch), 0, batch.length, records);
        return records.entries;
    }

    static byte[] bytesOf(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    @Override
    public void onOpen(final int client, final RelayedClient identity) {
        assertThat(client).isPositive();
        assertThat(identity.role()).isNotIn(Role.MEMBER, Role.CHUNK, Role.NULL_VAL, Role.SBE_UNKNOWN);
        final byte[] bytes = new byte[RelayedClient.LENGTH];
        identity.encode(new UnsafeBuffer(bytes), 0);
        entries.add(new Entry(-client, HexFormat.of().formatHex(bytes)));
    }

    @Override
    public void onRequest(final int client, final DirectBuffer buffer, final int offset, final int length) {
        entries.add(new Entry(client, HexFormat.of().formatHex(bytesOf(buffer, offset, length))));
    }

    @Override
    public void onClose(final int client) {
        entries.add(new Entry(-client, ""));
    }
}
