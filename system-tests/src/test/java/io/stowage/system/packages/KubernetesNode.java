package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** A one-node Kubernetes with the image loaded, as {@code kubernetes/node.sh} runs it. It ends with this JVM. */
final class KubernetesNode implements AutoCloseable {
    /** The values that let five members fit on one node with two cores. */
    static final String SMALL = "antiAffinityLabel=,resources.cpu=200m,javaOptions=-XX:TieredStopAtLevel=1";

    static final String MEMBERS = " pod -l app.kubernetes.io/component=member";

    private static final String CHART = "stowage-" + Version.text() + "-chart.tgz";
    private static final Path RESOURCES = PodmanHost.ROOT.resolve("system-tests/src/test/resources/kubernetes");
    private static final long TIMEOUT_SECONDS = Long.getLong("tests.kubernetes.timeout", 600);

    private final Path directory;
    private final Process script;

    interface Use {
        void accept(KubernetesNode node) throws IOException;
    }

    /**
     * Runs a node in an empty directory, or skips the test if this machine lacks the programs or the rights.
     *
     * @param families the address families, as in {@code IPv6 IPv4}. The first is the primary one.
     */
    static void with(final Path directory, final String families, final Use use) throws IOException {
        try (KubernetesNode node = new KubernetesNode(directory, families)) {
            try {
                use.accept(node);
            } finally {
                node.printDiagnostics();
            }
        }
    }

    private KubernetesNode(final Path directory, final String families) throws IOException {
        Subprocess.assumeInstalled("kubelet", "kubectl", "helm", "etcd", "coredns", "containerd", "catatonit", "jq");
        assumeTrue(Subprocess.succeeds("unshare", "--net", "--mount", "true"), "no right to create namespaces");
        this.directory = directory;
        final Path built = PodmanHost.ROOT.resolve("tools/target");
        Files.copy(built.resolve(CHART), directory.resolve(CHART));
        script = program("bash", RESOURCES + "/node.sh", built + "/stowage-" + Version.text() + "-image.tar", families)
                .start();
        final StringBuilder output = new StringBuilder();
        assertThat(script.inputReader()
                        .lines()
                        .peek(line -> output.append(line).append('\n'))
                        .anyMatch("started"::equals))
                .as("the node's startup:%n%s", output)
                .isTrue();
    }

    private Subprocess program(final String... command) {
        return Subprocess.of(command)
                .in(directory)
                .withoutEnvironment(".*")
                .environment("PATH", PodmanHost.ROOT + ":" + System.getenv("PATH"))
                .environment("HOME", directory.toString());
    }

    /** Returns a script to be run on the node. */
    Subprocess shell(final String text) {
        final long init = script.children()
                .flatMap(ProcessHandle::children)
                .findFirst()
                .orElseThrow()
                .pid();
        return program("nsenter", "--target=" + init, "--net", "--mount", "--pid", "--wd")
                .arguments("bash", "-eo", "pipefail", "-c", text)
                .environment("JAVA_HOME", Objects.requireNonNull(System.getProperty("java.home")))
                .environment("STOWAGE_BUILD", "off")
                .environment("STOWAGE_CACHE", "off")
                .environment("CHART", CHART)
                .environment("IMAGE", PodmanHost.IMAGE)
                .environment("RESOURCES", RESOURCES.toString())
                .environment("CLASSES", PodmanHost.ROOT + "/system-tests/target/test-classes")
                .timeoutSeconds(TIMEOUT_SECONDS);
    }

    /** Runs a script that must succeed, and returns its standard output. */
    String run(final String text) throws IOException {
        return shell(text).separateErrors().runChecked().strip();
    }

    /** Runs a script that must fail, and returns all its output. */
    String refusal(final String text) throws IOException {
        final Subprocess.Result result = shell(text).run();
        assertThat(result.status()).as("%s:%n%s", text, result.out()).isNotZero();
        return result.out() + result.err();
    }

    /** Repeats a command until its output contains {@code expected}. */
    void await(final String command, final String expected) throws IOException {
        shell("until out=$(" + command + " 2>&1) || true; [[ $out == *\"$EXPECTED\"* ]]; do"
                        + " [ \"$out\" = \"$last\" ] || echo \"$out\"; last=$out; sleep 2; done")
                .environment("EXPECTED", expected)
                .runChecked();
    }

    void awaitMembers(final int count) throws IOException {
        final String status = "kubectl get" + MEMBERS + " -o jsonpath={..containerStatuses[0].";
        await(status + "ready}", "true ".repeat(count).strip());
        // The restart policy would hide a crash, or a kill by a probe.
        assertThat(run(status + "restartCount}")).as("restarts").matches("[0 ]+");
    }

    /** Returns the name of the leader's pod. */
    String leader() throws IOException {
        return "stowage-" + run("kubectl exec stowage-0 -- stowage cluster leader --json --timeout 120 | jq .member");
    }

    private void printDiagnostics() throws IOException {
        System.out.println(shell("""
                set +e
                kubectl get pods,pvc -o wide
                kubectl events --types Warning | tail -n 20
                tail -n 40 logs/pods/*/*/*.log
                """).run().out());
    }

    @Override
    public void close() throws IOException {
        script.getOutputStream().close();
        script.onExit().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }
}
