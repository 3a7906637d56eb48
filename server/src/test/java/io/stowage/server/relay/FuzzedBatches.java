package io.stowage.server.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.server.session.ClientOrigin;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** The fuzz target for batches. Any bytes unpack without an error, the same on every member, to records that pack again. */
public final class FuzzedBatches {
    /** Has read all earlier inputs, like a member that did not restart. */
    private static final BatchReader USED = new BatchReader();

    private FuzzedBatches() {}

    public static List<byte[]> corpus() {
        return List.of(example());
    }

    /** Returns a batch with each kind of record. */
    static byte[] example() {
        final Batch batch = new Batch();
        batch.begin(0);
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[300]);
        new RelayedClient(Role.OPERATOR, 7, new ClientOrigin("al", "")).encode(payload, 0);
        batch.add(-1, payload, 0, RelayedClient.LENGTH);
        batch.add(1, payload, 1, 40);
        batch.add(-1, payload, 0, 0);
        batch.add(2, payload, 0, 300);
        return Records.bytesOf(batch.buffer(), 0, batch.length());
    }

    public static void fuzzerTestOneInput(final byte[] input) {
        final List<Records.Entry> entries = Records.of(new BatchReader(), input);
        assertThat(entries).hasSizeLessThanOrEqualTo(BatchLayout.MAX_RECORDS);
        assertThat(Records.of(USED, input)).isEqualTo(entries);
        assertThat(packAndUnpack(entries)).isEqualTo(entries);
    }

    static List<Records.Entry> packAndUnpack(final List<Records.Entry> entries) {
        final List<Records.Entry> unpacked = new ArrayList<>();
        final Batch batch = new Batch();
        batch.begin(0);
        for (final Records.Entry entry : entries) {
            final UnsafeBuffer payload = new UnsafeBuffer(HexFormat.of().parseHex(entry.payload()));
            while (!batch.add(entry.client(), payload, 0, payload.capacity())) {
                unpacked.addAll(Records.of(batch));
                batch.begin(0);
            }
        }
        unpacked.addAll(Records.of(batch));
        return unpacked;
    }
}
