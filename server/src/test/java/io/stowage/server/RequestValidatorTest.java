package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.DiskGoneEncoder;
import io.stowage.codecs.MaintenanceEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Blank;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.ingress.RequestValidator;
import io.stowage.server.ingress.RequestValidator.Verdict;
import io.stowage.server.session.Authorisation;
import io.stowage.server.session.SessionIdentity;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class RequestValidatorTest {
    private record TestIdentity(Role role, int sender) implements SessionIdentity {}

    /** Otherwise this member would journal a command that a member of version 0.2 refuses. */
    @Test
    void shouldRefuseCommandAboveCurrentFeatureLevel() {
        final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
        final DiskGoneEncoder gone = Blank.message(new DiskGoneEncoder(), frame, new MessageHeaderEncoder());
        gone.header().clusterHigh(1).clusterLow(2).role(Role.CHUNK);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + gone.encodedLength();
        final RequestValidator validator = new RequestValidator(Authorisation.ofMember(false), 1, 2, 4096);
        final SessionIdentity daemon = new TestIdentity(Role.CHUNK, 0);

        assertThat(validator.atLevel(() -> FeatureLevel.V0_2).check(daemon, frame, 0, length))
                .isEqualTo(Verdict.REFUSE);
        assertThat(validator.reason()).isEqualTo(Reason.UNKNOWN_TEMPLATE);
        assertThat(validator.atLevel(() -> FeatureLevel.V0_3).check(daemon, frame, 0, length))
                .isEqualTo(Verdict.COMMAND);
    }

    /** A member of version 0.3 refuses this command, and all members must decide alike. */
    @Test
    void shouldLetTheServiceManagerStartMaintenanceFromFeatureLevel4() {
        final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
        final MaintenanceEncoder command = Blank.message(new MaintenanceEncoder(), frame, new MessageHeaderEncoder());
        command.header().clusterHigh(1).clusterLow(2).role(Role.SERVICE_MANAGER);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength();
        final RequestValidator validator = new RequestValidator(Authorisation.ofMember(false), 1, 2, 4096);
        final SessionIdentity manager = new TestIdentity(Role.SERVICE_MANAGER, 0);

        assertThat(validator.atLevel(() -> FeatureLevel.V0_3).check(manager, frame, 0, length))
                .isEqualTo(Verdict.REFUSE);
        assertThat(validator.result()).isEqualTo(ResultCode.NOT_AUTHORISED);
        assertThat(validator.atLevel(() -> FeatureLevel.V0_4).check(manager, frame, 0, length))
                .isEqualTo(Verdict.COMMAND);
    }
}
