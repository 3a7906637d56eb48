package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.state.Limits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.LeaderSnapshot;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.health.MemberCensus;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.OutgoingBackup;
import io.stowage.server.snapshot.SnapshotException;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.tls.ListenerHost;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the {@link ClusterRoute}s: operations that need Aeron or the server's files, which a TLS client cannot
 * perform itself. They block, so must not run on the listener's thread.
 */
final class ClusterRequests implements AutoCloseable {
    private static final int PIECE_BYTES = 1 << 20;

    private final ListenerHost host;
    private final HttpsLimits limits;
    private final String configuration;
    private final OutgoingBackup backup;
    private volatile ObjectNode lastMade = ok();

    /** Creates the handler. {@code configuration} is the text of the server's settings, which backups include. */
    ClusterRequests(final ListenerHost host, final HttpsLimits limits, final String configuration) {
        this.host = host;
        this.limits = limits;
        this.configuration = configuration;
        this.backup = new OutgoingBackup(host.context().directory());
    }

    ApiResponse answer(
            final ClusterRoute route,
            final List<Role> roles,
            final RequestHead head,
            final RequestQuota.Permit permit) {
        try {
            if (roles.stream().noneMatch(route::isAllowed)) {
                throw new Refused(
                        HttpResponseStatus.FORBIDDEN,
                        ResultCode.NOT_AUTHORISED,
                        "the role " + roles.getFirst() + " may not send this request; use an operator's credentials");
            }
            return switch (route) {
                case MEMBERS -> members();
                case SNAPSHOT -> snapshot();
                case MAKE_BACKUP -> head.parameters().containsKey("verified") ? confirmBackup(head) : makeBackup();
                case READ_BACKUP -> readBackup(head, permit);
            };
        } catch (final Refused refused) {
            return refused.answer();
        } catch (final StowageException ownSessionFailed) {
            return Refused.busy(String.valueOf(ownSessionFailed.getMessage())).answer();
        } catch (final ServerException | SnapshotException failed) {
            return conflict(String.valueOf(failed.getMessage())).answer();
        }
    }

    private ApiResponse members() {
        final MemberCensus census = host.context() instanceof ClusterMemberContext member
                ? MemberCensus.take(
                        host.newSession(Role.OPERATOR),
                        member.members(),
                        MemberListFile.read(member.directory()).hosts())
                : MemberCensus.NONE;
        final ObjectNode reply = ok();
        final ArrayNode rows = reply.putArray("rows");
        for (final MemberAnswer each : census.answers()) {
            rows.addObject()
                    .put("member", each.member())
                    .put("endpoint", each.endpoint())
                    .put("running", census.running().contains(each.member()))
                    .put("self", host.context() instanceof ClusterMemberContext own && own.memberId() == each.member())
                    .put("leader", each.leader())
                    .put("term", each.term());
        }
        return ApiResponse.of(HttpResponseStatus.OK, reply);
    }

    private ApiResponse snapshot() {
        if (!(host.context() instanceof ClusterMemberContext)) {
            throw conflict("this is a standalone server; run 'stowage snapshot' on its machine");
        }
        LeaderSnapshot.take(host.context().directory());
        return ApiResponse.of(HttpResponseStatus.OK, ok());
    }

    private ApiResponse makeBackup() {
        // Only a leader answers. Its state then has every command that was acknowledged before.
        try (BlockingOperator operator = BlockingOperator.connect(
                host.newSession(Role.OPERATOR), limits.timeout().toNanos())) {
            operator.status();
        }
        final Limits written = LimitsFile.read(host.context().directory());
        final Limits used = written == null ? host.context().config().limits() : written;
        final SnapshotFile made = backup.make(host.engineThread());
        final ObjectNode reply =
                ok().put("position", made.position()).put("bytes", made.bytes()).put("configuration", configuration);
        reply.put("history", HostDirectory.history(host.context().directory()));
        final ObjectNode sizes = reply.putObject("limits");
        final HostConfig values = new HostConfig().limits(used);
        Key.ofSection("limits").forEach(key -> sizes.put(key.path(), values.number(key)));
        lastMade = reply;
        return ApiResponse.of(HttpResponseStatus.OK, reply);
    }

    private ApiResponse confirmBackup(final RequestHead head) {
        if (head.number("verified") > lastMade.path("position").asLong(-1)) {
            throw conflict("this server has made no backup at that position");
        }
        host.storage().onBackup();
        return ApiResponse.of(HttpResponseStatus.OK, lastMade);
    }

    private ApiResponse readBackup(final RequestHead head, final RequestQuota.Permit permit) {
        final long position = head.number("position");
        final long offset = head.number("offset");
        permit.hold(PIECE_BYTES);
        final byte[] piece = backup.read(position, offset, PIECE_BYTES);
        if (piece == null) {
            throw conflict("this server has no byte " + offset + " of a backup at position " + position
                    + "; another backup or a failover may have replaced it, so start again");
        }
        return ApiResponse.ofBytes(piece);
    }

    private static ObjectNode ok() {
        return JsonNodeFactory.instance.objectNode().put("result", ResultCode.OK.name());
    }

    private static Refused conflict(final String why) {
        return new Refused(HttpResponseStatus.CONFLICT, ResultCode.CONFLICT, why);
    }

    @Override
    public void close() {
        backup.close();
    }
}
