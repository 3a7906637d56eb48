package io.stowage.bench.cluster;

import io.stowage.bench.load.EchoReplies;
import io.stowage.engine.state.Limits;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.snapshot.SnapshotSettings;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import tools.jackson.databind.json.JsonMapper;

/**
 * The settings of a member process, passed to it as one JSON argument.
 *
 * @param member this member's id.
 * @param members all members, in the format of {@code cluster.members}.
 * @param times the member's timeouts.
 * @param reply the baseline echo service's canned reply, in hexadecimal.
 */
public record MemberSettings(
        MemberKind kind,
        int member,
        String members,
        String directory,
        UUID cluster,
        Limits limits,
        MemberTimeouts times,
        String reply) {
    /** The idle strategy of the members and their clients. */
    public static final IdleStrategyKind IDLE = IdleStrategyKind.BACKOFF;

    private static final JsonMapper JSON = new JsonMapper();

    static MemberSettings parse(final String json) {
        return JSON.readValue(json, MemberSettings.class);
    }

    static String hex(final DirectBuffer frame) {
        final byte[] bytes = new byte[frame.capacity()];
        frame.getBytes(0, bytes);
        return HexFormat.of().formatHex(bytes);
    }

    String json() {
        return JSON.writeValueAsString(this);
    }

    /**
     * Returns the configuration of a Stowage member, which forces each write to disk and takes no snapshot by itself.
     * Members of the baseline echo cluster use it too.
     */
    ClusterMemberContext context() {
        final ClusterMemberContext context = new ClusterMemberContext()
                .directory(Path.of(directory))
                .clusterId(cluster)
                .members(members)
                .memberId(member)
                .limits(limits)
                .syncLevel(SyncLevel.BATCH)
                .journal(true)
                .snapshots(new SnapshotSettings(0, 1, 0, 0))
                .idleStrategy(IDLE)
                .terminationHook(MemberProgram::onTermination);
        // As in `stowage serve`, the admin listener is on loopback, with the same number as the member's UDP port.
        context.admin(
                new AdminSettings("localhost", context.members().member(member).port(), "bench"));
        context.elections()
                .electionTimeoutNs(times.electionTimeoutNs())
                .candidateTimeoutNs(times.candidateTimeoutNs())
                .startupCanvassTimeoutNs(times.startupCanvassTimeoutNs());
        context.media().livenessTimeoutNs(times.livenessNs());
        context.sessions().sessionTimeoutNs(times.livenessNs());
        return context;
    }

    EchoReplies replies() {
        final DirectBuffer frame = new UnsafeBuffer(HexFormat.of().parseHex(reply));
        return new EchoReplies(frame, frame);
    }
}
