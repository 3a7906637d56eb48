package io.stowage.server.cluster.service;

import io.stowage.server.admin.HostStatus;
import io.stowage.server.cluster.agreement.StateHashPublisher;
import io.stowage.server.cluster.datagram.MemberDatagramListener;
import io.stowage.server.cluster.leadership.LeadershipTransfer;
import io.stowage.server.cluster.leadership.MaintenanceWatch;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.cluster.status.MemberStatuses;
import io.stowage.server.host.AuthenticationMonitor;
import io.stowage.server.lifecycle.ErrorRelay;
import io.stowage.server.relay.RelayLink;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The components that a member's service shares with its host, and that persist when the member leaves and rejoins the
 * cluster.
 *
 * @param failure records the fatal error.
 * @param progress publishes the member's role and positions.
 * @param statuses the status reports of all members.
 * @param transfer the state of a leadership transfer.
 * @param maintenance detects maintenance of the member's node.
 * @param names resolves the members' addresses.
 * @param hashPublisher publishes the member's state hashes.
 * @param currentTerm supplies the term of the current leader, or -1 during an election.
 * @param datagramListener the datagram listener for chunks, or null.
 * @param relay carries the TLS listener's other clients.
 * @param status the status that the admin listener serves.
 * @param authenticationMonitor tracks problems with listeners and credentials.
 * @param errorHandler receives non-fatal errors.
 */
public record MemberHost(
        MemberFailure failure,
        MemberProgress progress,
        MemberStatuses statuses,
        LeadershipTransfer transfer,
        MaintenanceWatch maintenance,
        MemberNameResolver names,
        StateHashPublisher hashPublisher,
        LongSupplier currentTerm,
        @Nullable MemberDatagramListener datagramListener,
        RelayLink relay,
        HostStatus status,
        AuthenticationMonitor authenticationMonitor,
        ErrorRelay errorHandler) {}
