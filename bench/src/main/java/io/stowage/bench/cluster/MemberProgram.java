package io.stowage.bench.cluster;

import io.stowage.bench.harness.ServerProcess;
import io.stowage.server.cluster.ClusterMember;

/**
 * A member as a process of its own. A line on standard input asks how far the log is agreed on, and is answered on standard output; the end
 * of standard input ends the member, so that none outlives the benchmark.
 */
final class MemberProgram {
    /** Status of a member that ended by itself. */
    static final int ENDED_BY_ITSELF = 3;

    private MemberProgram() {}

    /** Runs a member; the argument is that of {@link MemberSettings#json}. */
    public static void main(final String[] args) {
        final MemberSettings settings = MemberSettings.parse(args[0]);
        switch (settings.kind()) {
            case STOWAGE ->
                ServerProcess.serve(() -> ClusterMember.launch(settings.context()), ClusterMember::commitPosition);
            case ECHO -> ServerProcess.serve(() -> new EchoMember(settings), EchoMember::commitPosition);
        }
    }

    /** What is left of such a member is looked at by nobody; its log says why. */
    static void endedByItself() {
        Runtime.getRuntime().halt(ENDED_BY_ITSELF);
    }
}
