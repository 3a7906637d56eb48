package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.session.Refusals.Lockout;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    private static final Refusal WRONG = new Refusal(ResultCode.NOT_AUTHORISED, Reason.CREDENTIALS_WRONG, "");

    private final CachedNanoClock clock = new CachedNanoClock();
    private final Refusals refusals = new Refusals(clock);

    @Test
    void shouldKeepLockoutUntilClientConnectsOrAnHourPasses() {
        refusals.note(chunk(7), "10.0.0.1", WRONG);
        refusals.note(chunk(8), "10.0.0.2", WRONG);
        refusals.note(chunk(9), "10.0.0.2", null);
        refusals.note(chunk(7), "10.0.0.1", null);
        clock.advance(TimeUnit.MINUTES.toNanos(59));
        assertThat(refusals.lockouts()).extracting(Lockout::sender).containsExactly(8);

        clock.advance(TimeUnit.MINUTES.toNanos(2));
        assertThat(refusals.lockouts()).isEmpty();
    }

    @Test
    void shouldGroupLockoutsByAddressAndLogOneLine() {
        refusals.note(chunk(7), "10.0.0.1", WRONG);
        for (int id = 1; id <= 1_000; id++) {
            refusals.note(chunk(id), "10.0.0.2", WRONG);
        }

        assertThat(refusals.lockouts())
                .extracting(Lockout::address, Lockout::count)
                .containsExactly(tuple("10.0.0.1", 1L), tuple("10.0.0.2", 1_000L));
        assertThat(refusals.drainLogLines())
                .containsExactly("refused CHUNK 1000 from 10.0.0.2 and 1000 more: NOT_AUTHORISED / CREDENTIALS_WRONG");
        assertThat(refusals.drainLogLines()).isEmpty();
    }

    @Test
    void shouldKeepNewestLockoutsAtLimit() {
        for (int id = 1; id <= 1_000; id++) {
            refusals.note(chunk(id), "", WRONG);
        }

        assertThat(refusals.lockouts()).hasSize(Refusals.MAX_LOCKOUTS);
        assertThat(refusals.lockouts().getLast().sender()).isEqualTo(1_000);
        assertThat(refusals.secretCount()).isEqualTo(1_000);
    }

    @Test
    void shouldNotCountBusyOrNotLeaderAsLockout() {
        refusals.note(chunk(7), "", new Refusal(ResultCode.BUSY, Reason.TOO_MANY_SESSIONS, ""));
        refusals.note(chunk(7), "", new Refusal(ResultCode.NOT_LEADER, Reason.NONE, ""));

        assertThat(refusals.count()).isOne();
        assertThat(refusals.secretCount()).isZero();
        assertThat(refusals.lockouts()).isEmpty();
    }

    private static ClientClaim chunk(final int id) {
        return new ClientClaim(Protocol.VERSION, 0, 0, Role.CHUNK, id, 1);
    }
}
