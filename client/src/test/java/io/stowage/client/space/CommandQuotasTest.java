package io.stowage.client.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests quota rows that do not all fit into one heartbeat. Sinks run on five chunks, and a heartbeat holds two rows.
 */
class CommandQuotasTest {
    private final CommandQuotas quotas = new CommandQuotas(new RecordingListener());

    @BeforeEach
    void runSinks() {
        for (int chunk = 1; chunk <= 5; chunk++) {
            quotas.preload(CommandKind.SINK, chunk, 1);
        }
    }

    @Test
    void shouldSendLaterWhatDidNotFit() {
        assertThat(sendAll()).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
    }

    @Test
    void shouldRepeatTheRowsOfALostHeartbeat() {
        send();

        assertThat(sendAll()).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
    }

    @Test
    void shouldRepeatARowThatChangedBeforeTheReply() {
        final List<Integer> sent = send();
        quotas.release(CommandKind.SINK, sent.getFirst());
        quotas.onAcknowledged();

        assertThat(sendAll()).contains(sent.getFirst()).doesNotContain(sent.getLast());
    }

    private List<Integer> sendAll() {
        final List<Integer> chunks = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            chunks.addAll(send());
            quotas.onAcknowledged();
        }
        return chunks;
    }

    private List<Integer> send() {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        quotas.encode(new EmHeartbeatEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()), 2);
        quotas.onSent();
        final List<Integer> chunks = new ArrayList<>();
        new EmHeartbeatDecoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder())
                .quotas()
                .forEach(row -> chunks.add((int) row.chunk()));
        return chunks;
    }
}
