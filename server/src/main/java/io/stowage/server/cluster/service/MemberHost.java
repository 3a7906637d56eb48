package io.stowage.server.cluster.service;

import io.stowage.server.admin.HostStatus;
import io.stowage.server.cluster.agreement.StateHashPublisher;
import io.stowage.server.cluster.datagram.MemberDoor;
import io.stowage.server.cluster.leadership.HandOver;
import io.stowage.server.cluster.leadership.MaintenanceWatch;
import io.stowage.server.cluster.members.MemberNames;
import io.stowage.server.cluster.status.MemberStatuses;
import io.stowage.server.host.DoorWatch;
import io.stowage.server.lifecycle.ErrorRelay;
import org.jspecify.annotations.Nullable;

/**
 * What a member's service shares with its host, and what stays when the member leaves the cluster and joins it again.
 *
 * @param failure       what stops the member.
 * @param figures       what others may see of it.
 * @param statuses      what all members have reported.
 * @param handOver      how it lets another one lead.
 * @param maintenance   when it has to.
 * @param names         where the members are.
 * @param hashPublisher tells the others what hash its state has.
 * @param door          at which chunks speak in datagrams; null: there is none.
 * @param status        what the admin port tells.
 * @param doors         what is wrong with its listeners and credentials.
 * @param errorHandler  told what does not stop it.
 */
public record MemberHost(
        MemberFailure failure,
        MemberFigures figures,
        MemberStatuses statuses,
        HandOver handOver,
        MaintenanceWatch maintenance,
        MemberNames names,
        StateHashPublisher hashPublisher,
        @Nullable MemberDoor door,
        HostStatus status,
        DoorWatch doors,
        ErrorRelay errorHandler) {}
