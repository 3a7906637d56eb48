package io.stowage.bench.daemons;

import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.journal.SyncLevel;
import io.stowage.server.session.SecretsFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;

/** A member of a cluster as a process of its own, at its defaults. Speaks like {@link ServerProgram}, but tells a position only while it leads. */
final class FleetMemberProgram {
    static final long NOT_LEADING = -1;

    private static final UUID CLUSTER = new UUID(0xBE7C_0000_0000_4000L, 0x8000_0000_0000_5708L);

    private FleetMemberProgram() {}

    /** Arguments: directory, members, number of this one, secrets file. */
    public static void main(final String[] args) throws IOException {
        final PrintStream answers = System.out;
        // Whatever a library prints must not be taken for an answer.
        System.setOut(System.err);
        final int id = Integer.parseInt(args[2]);
        try (ClusterMember member = ClusterMember.launch(new ClusterMemberContext()
                        .directory(Path.of(args[0]))
                        .clusterId(CLUSTER)
                        .members(args[1])
                        .syncLevel(SyncLevel.PROCESS)
                        .secrets(SecretsFile.read(Path.of(args[3])))
                        .memberId(id));
                BufferedReader questions =
                        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            answers.println(member.context().members().datagramPort(id));
            answers.println(member.context().members().member(id).port());
            answers.flush();
            while (questions.readLine() != null) {
                answers.println(member.isLeader() ? member.position() : NOT_LEADING);
                answers.flush();
            }
        }
    }
}
