package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.IdempotencyKeys;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.KeyTable;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a command from the HTTPS listener takes effect once. */
class RepeatFilterTest {
    private static final int OLD_EM = 1;
    private static final int EM = 2;
    private static final long NO_KEY = IdempotencyKeys.withoutKey(0);

    @AutoClose
    private EngineFixture stowage = new EngineFixture(FeatureLevel.V0_8);

    private int chunk;

    @BeforeEach
    void upgrade() {
        chunk = stowage.healthyChunk(1, 1024 * GIB);
        stowage.connectEm(OLD_EM, 1);
        stowage.raiseLevel(FeatureLevel.V0_9);
        stowage.connectEm(EM, 1);
    }

    @Test
    void shouldReserveOnceAndRepeatTheReplyAfterARestart() {
        final DirectBuffer reserve = reservation(EM);
        send(reserve, key(1));
        final long allocatedBytes = allocatedBytes();
        restart();

        assertThat(send(reserve, key(1))).isEqualTo(ResultCode.OK);
        assertThat(stowage.grantedChunks()).isEqualTo(List.of(chunk));
        assertThat(allocatedBytes()).isEqualTo(allocatedBytes);
    }

    @Test
    void shouldReleaseOnceAfterManyOtherReleases() {
        stowage.reserve(EM, 1, Provision.THICK, 1, 100);
        stowage.free(EM, 1, Provision.THICK, EXTENT, chunk);
        final DirectBuffer free = lastCommand();
        for (int i = 0; i < 50; i++) {
            send(free, key(i));
        }

        assertThat(send(free, key(0))).isEqualTo(ResultCode.OK);
        assertThat(allocatedBytes()).isEqualTo(49 * EXTENT);
    }

    @Test
    void shouldNotLetARetryUndoALaterChange() {
        stowage.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1);
        final DirectBuffer first = lastCommand();
        send(first, key(1));
        stowage.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 2);
        final DirectBuffer second = lastCommand();
        final long hash = stowage.engine.stateHash();

        assertThat(send(first, key(1))).isEqualTo(ResultCode.OK);
        assertThat(send(second, key(1))).isEqualTo(ResultCode.MALFORMED);
        assertThat(reason()).isEqualTo(Reason.KEY_REUSED);
        assertThat(stowage.engine.stateHash()).isEqualTo(hash);
    }

    @Test
    void shouldRunARefusedCommandAgain() {
        stowage.free(EM, 1, Provision.THICK, EXTENT, chunk);
        final DirectBuffer free = lastCommand();
        assertThat(send(free, key(1))).isEqualTo(ResultCode.CONFLICT);
        reservation(EM);

        assertThat(send(free, key(1))).isEqualTo(ResultCode.OK);
        assertThat(allocatedBytes()).isZero();
    }

    @Test
    void shouldRememberAKeyLongerThanItsReply() {
        final DirectBuffer reserve = reservation(EM);
        send(reserve, key(0));
        stowage.setConfig(ConfigKey.RECOVER_DELAY_MS, 3_600_000);
        final DirectBuffer other = lastCommand();
        for (int i = 1; i < KeyTable.REMEMBERED; i++) {
            send(other, key(i));
        }

        assertThat(send(reserve, key(0))).isEqualTo(ResultCode.CONFLICT);
        assertThat(reason()).isEqualTo(Reason.ALREADY_APPLIED);

        send(other, key(KeyTable.REMEMBERED));
        assertThat(send(reserve, key(0))).as("forgotten").isEqualTo(ResultCode.OK);
        assertThat(send(reserve, key(0))).isEqualTo(ResultCode.OK);
        assertThat(allocatedBytes()).isEqualTo(3 * EXTENT);
    }

    @Test
    void shouldRequireAKeyOnlyFromANewExtentManager() {
        assertThat(send(reservation(EM), NO_KEY)).isEqualTo(ResultCode.MALFORMED);
        assertThat(reason()).isEqualTo(Reason.KEY_MISSING);

        assertThat(send(reservation(OLD_EM), NO_KEY)).isEqualTo(ResultCode.OK);
        stowage.local.submit(stowage.local
                .begin(new TroublesQueryEncoder(), stowage.operator())
                .encodedLength());
        final TroublesReplyDecoder.RowsDecoder fault =
                stowage.local.reply(new TroublesReplyDecoder()).rows().next();
        assertThat(fault.kind()).isEqualTo(TroubleKind.KEYS_MISSING);
        assertThat(fault.subject()).isEqualTo(OLD_EM);
    }

    /** Reserves one segment, and returns the command. */
    private DirectBuffer reservation(final int em) {
        stowage.local.require(stowage.reserve(em, 1, Provision.THICK, 1, 1));
        return lastCommand();
    }

    private DirectBuffer lastCommand() {
        return stowage.log.getLast().frame();
    }

    private static long key(final long number) {
        return IdempotencyKeys.withKey(number << Short.SIZE);
    }

    private ResultCode send(final DirectBuffer command, final long correlationId) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[command.capacity()]);
        frame.putBytes(0, command, 0, command.capacity());
        new CommandHeaderEncoder()
                .wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH)
                .correlationId(correlationId);
        return stowage.local.send(stowage.sessionId, frame, frame.capacity());
    }

    private Reason reason() {
        return stowage.local.reply(new CommandReplyDecoder()).header().reason();
    }

    private long allocatedBytes() {
        return stowage.status().capacityAllocated();
    }

    private void restart() {
        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        final MutableInteger size = new MutableInteger();
        stowage.engine.snapshot(
                (bytes, offset, length) -> snapshot.putBytes(size.getAndAdd(length), bytes, offset, length));
        stowage.close();
        stowage = new EngineFixture();
        stowage.local.load(new UnsafeBuffer(snapshot, 0, size.get()));
    }
}
