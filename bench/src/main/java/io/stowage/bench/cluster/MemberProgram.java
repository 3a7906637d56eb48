package io.stowage.bench.cluster;

import io.stowage.bench.harness.ServerProcess;
import io.stowage.server.cluster.ClusterMember;

/**
 * The main class of a member's child process. It replies to each input line with its commit position, and exits at the
 * end of its input.
 */
final class MemberProgram {
    /** The exit status of a member that terminated unexpectedly. */
    static final int UNEXPECTED_EXIT = 3;

    private MemberProgram() {}

    /** Runs a member. The only argument is the result of {@link MemberSettings#json}. */
    public static void main(final String[] args) {
        final MemberSettings settings = MemberSettings.parse(args[0]);
        switch (settings.kind()) {
            case STOWAGE ->
                ServerProcess.serve(() -> ClusterMember.launch(settings.context()), ClusterMember::commitPosition);
            case ECHO -> ServerProcess.serve(() -> new EchoMember(settings), EchoMember::commitPosition);
        }
    }

    /**
     * Halts the process when the member terminates unexpectedly. Its state is not needed, and its log gives the cause.
     */
    static void onTermination() {
        Runtime.getRuntime().halt(UNEXPECTED_EXIT);
    }
}
