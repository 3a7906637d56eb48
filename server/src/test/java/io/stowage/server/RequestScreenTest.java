package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.DiskGoneEncoder;
import io.stowage.codecs.MaintenanceEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Blank;
import io.stowage.engine.state.RulesLevel;
import io.stowage.server.ingress.RequestScreen;
import io.stowage.server.ingress.RequestScreen.Verdict;
import io.stowage.server.session.Authorisation;
import io.stowage.server.session.Speaker;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class RequestScreenTest {
    private record Daemon(Role role, int sender) implements Speaker {}

    /** Otherwise this member would journal a command that a member of version 0.2 refuses. */
    @Test
    void shouldKnowNoCommandOfALevelThatIsNotInForce() {
        final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
        final DiskGoneEncoder gone = Blank.message(new DiskGoneEncoder(), frame, new MessageHeaderEncoder());
        gone.header().clusterHigh(1).clusterLow(2).role(Role.CHUNK);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + gone.encodedLength();
        final RequestScreen screen = new RequestScreen(Authorisation.ofMember(false), 1, 2, 4096);
        final Speaker daemon = new Daemon(Role.CHUNK, 0);

        assertThat(screen.atLevel(() -> RulesLevel.V0_2).check(daemon, frame, 0, length))
                .isEqualTo(Verdict.REFUSE);
        assertThat(screen.reason()).isEqualTo(Reason.UNKNOWN_TEMPLATE);
        assertThat(screen.atLevel(() -> RulesLevel.V0_3).check(daemon, frame, 0, length))
                .isEqualTo(Verdict.COMMAND);
    }

    /** A member of version 0.3 refuses this command, and all members must decide alike. */
    @Test
    void shouldLetTheServiceManagerStartMaintenanceFromFeatureLevel4() {
        final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
        final MaintenanceEncoder command = Blank.message(new MaintenanceEncoder(), frame, new MessageHeaderEncoder());
        command.header().clusterHigh(1).clusterLow(2).role(Role.SERVICE_MANAGER);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength();
        final RequestScreen screen = new RequestScreen(Authorisation.ofMember(false), 1, 2, 4096);
        final Speaker manager = new Daemon(Role.SERVICE_MANAGER, 0);

        assertThat(screen.atLevel(() -> RulesLevel.V0_3).check(manager, frame, 0, length))
                .isEqualTo(Verdict.REFUSE);
        assertThat(screen.result()).isEqualTo(ResultCode.NOT_AUTHORISED);
        assertThat(screen.atLevel(() -> RulesLevel.V0_4).check(manager, frame, 0, length))
                .isEqualTo(Verdict.COMMAND);
    }
}
