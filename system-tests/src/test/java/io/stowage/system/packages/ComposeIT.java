package io.stowage.system.packages;

import static io.stowage.system.packages.PodmanHost.IMAGE;
import static io.stowage.system.packages.PodmanHost.MEMORY_LIMIT_BYTES;
import static io.stowage.system.packages.PodmanHost.manual;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess.Result;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs three members from the shipped Compose file under Podman, with the commands of the manual. */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no image was built")
@Tag("long")
class ComposeIT {
    private static final List<String> MEMBERS = List.of("stowage-0", "stowage-1", "stowage-2");
    private static final String ADDRESS = "NetworkSettings.Networks.stowage.IPAddress";

    @TempDir
    private Path scratch;

    @Test
    void shouldKeepAcknowledgedWritesWhileEveryMemberIsReplaced() throws IOException {
        try (PodmanHost host = PodmanHost.start(scratch)) {
            assertThat(host.run(manual("Three members"))).contains("encryption between them is on");
            awaitMembers(host);
            final Process load = startLoad(host);
            try {
                final int first = leader(host);
                replace(host, load, MEMBERS.get((first + 1) % 3), "podman rm -f");
                replace(host, load, MEMBERS.get((first + 2) % 3), "podman rm -f -t 0");

                ask(load, "fill");
                host.run("podman exec stowage-0 stowage cluster snapshot --timeout 120");
                for (final String member : MEMBERS) {
                    assertMemoryLimitHeld(host, member);
                }

                // The leader has the last of the volumes that the first writes went to.
                replace(host, load, MEMBERS.get(first), "podman rm -f -t 0");

                // All addresses change at once, so the stored ones are useless.
                host.run(manual("Stop"));
                host.run("podman-compose up -d");
                awaitMembers(host);
                ask(load, "reserve");
                ask(load, "verify");
                for (final String member : MEMBERS) {
                    host.run("podman stop -t 30 " + member);
                    assertThat(host.inspect(member, "State.ExitCode")).isEqualTo("143");
                    assertThat(host.log(member)).doesNotContain("did not finish", "fetch");
                }
                loseAllVolumes(host);
            } finally {
                load.getOutputStream().close();
            }
        }
    }

    /** Only the members' configuration distinguishes this from a first start. */
    private static void loseAllVolumes(final PodmanHost host) throws IOException {
        host.run("podman rm load -f -t 0; podman-compose down -v; podman-compose up -d");

        final Result ready =
                host.shell("podman exec stowage-0 stowage ready --wait 30").run();

        assertThat(ready.status()).as(ready.out()).isNotZero();
        assertThat(ready.out()).contains("has served before");
    }

    /** Deletes a member's container and volume under load, and creates them again. */
    private static void replace(final PodmanHost host, final Process load, final String member, final String remove)
            throws IOException {
        final String before = host.inspect(member, ADDRESS);
        ask(load, "reserve");

        System.out.println("--- the old " + member + "\n" + host.log(member));
        final long startMs = System.currentTimeMillis();
        host.run(manual("Replace a member").replace("stowage-2", member).replace("podman rm -f", remove));
        host.awaitHealthy(member);
        System.out.println(member + " was replaced in " + (System.currentTimeMillis() - startMs) + " ms");

        ask(load, "verify");
        assertThat(host.inspect(member, ADDRESS)).isNotEqualTo(before);
        assertThat(host.log(member)).contains("fetch");
        awaitMembers(host);
    }

    private static void awaitMembers(final PodmanHost host) throws IOException {
        for (final String member : MEMBERS) {
            host.awaitHealthy(member);
            host.assertConfined(member);
            // The restart policy would hide a crash, or a kill for lack of memory.
            assertThat(host.inspect(member, "RestartCount"))
                    .as("restarts of " + member)
                    .isEqualTo("0");
        }
    }

    private static void assertMemoryLimitHeld(final PodmanHost host, final String member) throws IOException {
        final long peak = Long.parseLong(host.memoryFile(member, "peak", "max_usage_in_bytes"));
        final String usage = host.memoryFile(member, "stat", "stat");
        System.out.printf(
                "%s: peak %d MiB, anonymous %d MiB, shared %d MiB%n",
                member, peak >> 20, figure(usage, "anon|rss") >> 20, figure(usage, "shmem") >> 20);

        assertThat(peak).as("the load reaches the limit").isGreaterThan(MEMORY_LIMIT_BYTES * 9 / 10);
        assertThat(figure(usage, "shmem")).as("shared memory is charged").isPositive();
        assertThat(figure(host.memoryFile(member, "events", "oom_control"), "oom_kill"))
                .isZero();
        assertThat(host.inspect(member, "RestartCount")).isEqualTo("0");
    }

    private static long figure(final String lines, final String name) {
        return lines.lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words[0].matches(name))
                .mapToLong(words -> Long.parseLong(words[1]))
                .findFirst()
                .orElseThrow();
    }

    /** Asks from the host's network, through the published ports. */
    private static int leader(final PodmanHost host) throws IOException {
        return Cli.parse(host.run("podman run --rm --network host -v ./files/clients/operator:/operator:ro " + IMAGE
                        + " cluster leader --json --timeout 60 --dir /operator"
                        + " --connect tls:localhost:5709,localhost:5719,localhost:5729"))
                .get("member")
                .intValue();
    }

    private static Process startLoad(final PodmanHost host) throws IOException {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed);
        return host.shell("podman run -i --name load --network stowage --user 0 -v ./files/clients:/clients:ro"
                        + " -v \"$CLASSES:/classes:ro\" --entrypoint java " + IMAGE
                        + " @/opt/stowage/lib/jvm.options -cp '/classes:/opt/stowage/lib/*' "
                        + ComposeLoad.class.getName() + ' ' + seed)
                .environment(
                        "CLASSES",
                        Path.of("target/test-classes").toAbsolutePath().toString())
                .separateErrors()
                .start();
    }

    private static void ask(final Process load, final String command) throws IOException {
        load.outputWriter().append(command).append('\n').flush();
        final String answer = load.inputReader().readLine();
        System.out.println(command + ": " + answer);
        assertThat(answer).as(command).startsWith("ok");
    }
}
