package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Podman with the image loaded, in its own network, mount and PID namespaces. It has its own storage and no route out, and its
 * containers end with this JVM.
 */
final class PodmanHost implements AutoCloseable {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    static final String IMAGE = "localhost/stowage:" + Version.text();

    /** The memory limit in the manual and in the Compose file. */
    static final long MEMORY_LIMIT_BYTES = 1L << 30;

    private static final long TIMEOUT_SECONDS = 240;

    /** Podman's defaults need systemd and the right to raise resource limits, and crun refuses hybrid cgroups. */
    private static final String INIT = """
            mkdir containers lib
            cp /etc/containers/policy.json containers
            cat >containers/containers.conf <<END
            [containers]
            base_hosts_file = "none"
            default_ulimits = ["nofile=$(ulimit -Hn):$(ulimit -Hn)", "nproc=4096:4096"]
            http_proxy = false
            log_driver = "k8s-file"
            [engine]
            cgroup_manager = "cgroupfs"
            events_logger = "file"
            runtime = "runc"
            [network]
            network_backend = "netavark"
            END
            cat >containers/storage.conf <<END
            [storage]
            driver = "overlay"
            graphroot = "/var/lib/containers/storage"
            runroot = "/run/containers/storage"
            END
            mount --bind containers /etc/containers
            mount --bind lib /var/lib
            resolver=$(readlink -m /etc/resolv.conf)
            mount -t tmpfs none /run
            mount -t tmpfs none /dev/shm
            echo 'nameserver 127.0.0.1' >resolv.conf
            case $resolver in
            /run/*) install -D resolv.conf "$resolver" ;;
            *) mount --bind resolv.conf "$resolver" ;;
            esac
            ip link set lo up
            # Fix the bridge's MAC address, as udev would. Otherwise it changes with the containers, which interrupts their DNS.
            ip -o monitor link | while read -r event; do
              case $event in
              Deleted* | *02:00:00:00:57:07*) ;;
              *' podman1: '*) ip link set podman1 address 02:00:00:00:57:07 || true ;;
              esac
            done &
            echo started
            # The shell reaps orphans while it waits.
            cat
            exit
            """;

    private final Path directory;
    private final Process namespaces;

    private PodmanHost(final Path directory, final Process namespaces) {
        this.directory = directory;
        this.namespaces = namespaces;
    }

    /** Starts a host in an empty directory, or skips the test if this machine lacks the programs or the rights. */
    static PodmanHost start(final Path directory) throws IOException {
        Subprocess.assumeInstalled("podman", "podman-compose", "runc", "iptables", "ip");
        assumeTrue(Subprocess.succeeds("unshare", "--net", "--mount", "true"), "no right to create namespaces");
        for (final String suffix : List.of("-image.tar", "-compose.yaml")) {
            final String name = "stowage-" + Version.text() + suffix;
            Files.copy(ROOT.resolve("tools/target").resolve(name), directory.resolve(name));
        }
        final Process namespaces = Subprocess.of(
                        "unshare", "--net", "--mount-proc", "--pid", "--kill-child", "bash", "-ec", INIT)
                .in(directory)
                .start();
        try {
            assertThat(namespaces.inputReader().readLine()).isEqualTo("started");
            final PodmanHost host = new PodmanHost(directory, namespaces);
            assertThat(host.run("ip route")).isEmpty();
            host.run(manual("Load the image"));
            return host;
        } catch (final IOException | AssertionError e) {
            namespaces.destroyForcibly();
            throw e;
        }
    }

    /** Returns the commands below a heading of the manual, for this build's version and for root. */
    static String manual(final String heading) throws IOException {
        final Matcher block = Pattern.compile("(?s)# " + heading + "\n.*?```\n(.*?)```")
                .matcher(Files.readString(ROOT.resolve("docs/operating/containers.md")));
        assertThat(block.find()).as(heading).isTrue();
        return block.group(1).replace("sudo ", "").replaceAll("(?<=stowage[:-])\\d+\\.\\d+\\.\\d+", Version.text());
    }

    Subprocess shell(final String script) {
        final long init = namespaces.children().findFirst().orElseThrow().pid();
        return Subprocess.of("nsenter", "--target=" + init, "--net", "--mount", "--pid", "--wd", "sh", "-ec", script)
                .withoutEnvironment("(?!PATH$).*")
                .environment("HOME", directory.toString())
                .timeoutSeconds(TIMEOUT_SECONDS);
    }

    /** Runs a script that must succeed, and returns its standard output. */
    String run(final String script) throws IOException {
        return shell(script).separateErrors().runChecked().strip();
    }

    String inspect(final String container, final String field) throws IOException {
        return run("podman container inspect --format '{{." + field + "}}' " + container);
    }

    String log(final String container) throws IOException {
        return run("podman logs " + container + " 2>&1");
    }

    /** Waits for the server, and runs its container's health check, which Podman does not schedule without systemd. */
    void awaitHealthy(final String container) throws IOException {
        run("podman exec " + container + " stowage ready --wait 180; podman healthcheck run " + container);
    }

    /** Asserts what the kernel applies to the container, whatever Podman was asked for. */
    void assertConfined(final String container) throws IOException {
        assertThat(run("findmnt -n -o OPTIONS --task " + inspect(container, "State.Pid") + " /"))
                .startsWith("ro,");
        assertThat(memoryFile(container, "max", "limit_in_bytes")).isEqualTo(Long.toString(MEMORY_LIMIT_BYTES));
    }

    /** Returns a file of the container's memory controller, by its names in cgroup v2 and v1. */
    String memoryFile(final String container, final String v2, final String v1) throws IOException {
        return run("cd /proc/" + inspect(container, "State.Pid") + "/root/sys/fs/cgroup; cat memory." + v2
                + " || cat memory/memory." + v1);
    }

    /** Prints the logs of the remaining containers, and removes them. */
    @Override
    public void close() throws IOException {
        try {
            System.out.println(run("""
                    for name in $(podman ps -a --format '{{.Names}}'); do
                      echo "--- $name"
                      podman logs --tail 100 "$name" 2>&1 || true
                      podman exec "$name" stowage errors 2>&1 || true
                    done
                    podman rm -a -f -t 0 >/dev/null
                    """));
        } finally {
            namespaces.getOutputStream().close();
            namespaces.onExit().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        }
    }
}
