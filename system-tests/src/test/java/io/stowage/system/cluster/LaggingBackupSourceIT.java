package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a follower that gets the leader's heartbeats but no entries, in a network namespace. */
@Tag("long")
class LaggingBackupSourceIT {
    private static final String SCRIPT = """
            ip link set lo up
            "$0" init --dir files --members 0=localhost:5710,1=localhost:5720,2=localhost:5730
            trap 'kill $members; wait' EXIT
            for id in 0 1 2; do
                "$0" serve --dir files/member-$id -D "media.aeron-directory=$PWD/aeron-$id" -D session.max-sessions=64 \\
                    -D cluster.election-timeout=5s >member-$id.log 2>&1 &
                members="$members $!"
            done
            until [ "$(cat member-?.log | grep -c 'to following')" -ge 2 ]; do kill -0 $members; sleep 1; done
            if grep -q 'to leading' member-2.log; then id=1; else id=2; fi
            port=$((5710 + 10 * id))
            backup() { "$0" cluster backup --dir files/member-0 --once "$@"; }

            # The ports for the log and for catching up.
            nft 'add table inet lag; add chain inet lag in { type filter hook input priority 0; }'
            nft "add rule inet lag in udp dport { $((port + 2)), $((port + 3)) } meta length > 150 drop"
            "$0" pool create acknowledged --dir files
            backup --from $id=localhost:$port --to behind --timeout 10 || echo "the backup of the follower failed"

            backup --to complete --timeout 10
            "$0" cluster restore --from complete --dir restored
            "$0" export restored
            """;

    @Test
    void shouldNotReportABackupThatLacksAcknowledgedCommands(@TempDir final Path scratch) throws IOException {
        assumeTrue(Subprocess.succeeds("unshare", "-n", "nft", "list", "ruleset"), "needs a network namespace and nft");

        final String output = Subprocess.of(
                        "unshare",
                        "-n",
                        "sh",
                        "-ec",
                        SCRIPT,
                        Path.of("../stowage").toRealPath().toString())
                .environment("STOWAGE_BUILD", "off")
                .environment("STOWAGE_CACHE", "off")
                .environment("STOWAGE_OPTS", "-XX:TieredStopAtLevel=1")
                .in(scratch)
                .timeoutSeconds(600)
                .runChecked();

        assertThat(output)
                .contains("while copying the log of member", "the backup of the follower failed", "\"acknowledged\"")
                .doesNotContain("may lack recent commands");
    }
}
