package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a member in its own network namespace, with the longest headers: IPv6 and encryption. */
@Tag("long")
class SmallMtuIT {
    private static final String SCRIPT = """
            ip link set lo up mtu 1280
            "$0" init --dir files --tls --members '0=[::1]:5710'
            "$0" serve --dir files/member-0 -D "media.aeron-directory=$PWD/aeron" -D session.max-sessions=64 &
            trap 'kill $!; wait' EXIT
            until "$0" cluster snapshot --dir files/clients/operator; do kill -0 $!; sleep 1; done
            for pool in a b c; do "$0" pool create $pool --dir files/clients/operator; done
            "$0" cluster backup --dir files/member-0 --to backup --once
            grep Ip6FragCreates /proc/net/snmp6
            """;

    @Test
    void shouldCopySnapshotAndLogWithoutFragments(@TempDir final Path scratch) throws IOException {
        assumeTrue(
                Subprocess.succeeds("unshare", "-n", "ip", "addr", "add", "::1", "dev", "lo"),
                "needs a network namespace with IPv6");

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
                .timeoutSeconds(300)
                .runChecked();

        assertThat(output).containsPattern("Ip6FragCreates\\s+0\\b");
    }
}
