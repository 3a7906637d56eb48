package io.stowage.system.packages;

import static io.stowage.system.packages.KubernetesManual.OPERATING;
import static io.stowage.system.packages.KubernetesNode.MEMBERS;
import static io.stowage.system.packages.KubernetesNode.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Operates the Helm chart on a real Kubernetes, with the commands of the manual. {@code -Dtests.kubernetes.steps=REGEX} selects the
 * steps that follow the installation.
 */
@Timeout(value = 3_600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no image was built")
@Tag("long")
class KubernetesIT {
    private static final String INSTALL = "helm install stowage $CHART --set " + SMALL;
    private static final String UPGRADE = "helm upgrade stowage $CHART --reset-then-reuse-values";

    /** Helm 4's own wait can end early, and then reports an error. */
    private static final String UNINSTALL =
            "helm uninstall stowage --cascade foreground; kubectl wait --for delete statefulset/stowage --timeout 5m";

    private static final String SECRETS = " secret -l app.kubernetes.io/component=credentials";

    @Test
    void shouldKeepAcknowledgedWritesThroughEveryProcedure(@TempDir final Path scratch) throws IOException {
        KubernetesNode.with(scratch, "IPv4", node -> {
            install(node);
            new Scenario(node, startLoad(node)).run();
        });
    }

    private static void install(final KubernetesNode node) throws IOException {
        node.run("kubectl label namespace storage pod-security.kubernetes.io/enforce=restricted");
        assertThat(node.run("ip route show default")).isEmpty();
        assertThat(node.run(OPERATING.commands("Install the chart").replace(" --wait", " --set " + SMALL + " --wait")))
                .contains("encryption between them is on");
        assertThat(node.run("kubectl exec stowage-0 -- sh -c 'read mtu </sys/class/net/eth0/mtu; echo $mtu'"))
                .isEqualTo("1450");
    }

    private static Process startLoad(final KubernetesNode node) throws IOException {
        node.run("""
                sed "s|IMAGE|$IMAGE|" "$RESOURCES/application.yaml" | kubectl create -f - -f "$RESOURCES/backups.yaml"
                kubectl wait --for condition=Ready pod/application --timeout 5m
                kubectl cp "$CLASSES" application:/tmp/classes
                """);
        final long seed = new Random().nextLong();
        System.out.println("seed " + seed);
        return node.shell("kubectl exec -i application -- java -Dsun.net.inetaddr.ttl=1 -XX:TieredStopAtLevel=1"
                        + " @/opt/stowage/lib/jvm.options -cp '/tmp/classes:/opt/stowage/lib/*' "
                        + ComposeLoad.class.getName() + ' ' + seed + " 2>logs/load.log")
                .start();
    }

    private interface Action {
        void run() throws IOException;
    }

    private record Scenario(KubernetesNode node, Process load) {
        void run() throws IOException {
            final String credentials = credentials();
            // The load sends no space reports.
            node.run(stowage("config set RESTORE_WAIT_MS 0"));
            node.run(stowage("pool create before-backup"));
            step("refusals", this::refuseMistakes);
            step("alerts", () -> underWrites(this::raiseAlerts));
            step("leader", () -> underWrites(() -> deletePods(" pod " + node.leader())));
            step("all-pods", () -> underWrites(() -> deletePods(MEMBERS)));
            step("volume", () -> underWrites(this::replaceLeader));
            step("rollback", () -> underWrites(this::rollBack));
            step("upgrade", () -> underWrites(this::upgrade));
            step("reinstall", () -> underWrites(this::reinstall));
            step("restore", this::restore);
            step("majority", this::loseMajority);
            load.getOutputStream().close();
            step("all-volumes", this::loseAllVolumes);
            step("agents", this::runAgents);
            assertThat(credentials()).isEqualTo(credentials);
            step("resize", this::resize);
        }

        private static void step(final String name, final Action action) throws IOException {
            if (name.matches(System.getProperty("tests.kubernetes.steps", ".*"))) {
                final long startMs = System.currentTimeMillis();
                action.run();
                System.out.println(name + " passed in " + (System.currentTimeMillis() - startMs) / 1_000 + " s");
            }
        }

        private void refuseMistakes() throws IOException {
            node.run("helm lint --strict $CHART --set existingSecrets=true");
            final Map<String, String> causes = Map.of(
                    "members=5", "Change the number of members",
                    "members=4", "must be one of 3, 5",
                    "replicas=3", "'replicas' not allowed",
                    "resources.memory=2m", "/resources/memory",
                    "settings.journal.snyc=batch", "not a process setting",
                    "settings.cluster.encryption=off", "set by the chart");
            for (final Map.Entry<String, String> cause : causes.entrySet()) {
                assertThat(node.refusal(UPGRADE + " --set " + cause.getKey())).contains(cause.getValue());
            }
            assertThat(node.refusal("helm template stowage $CHART")).contains("existingSecrets=true");
            assertThat(node.refusal("helm template stowage $CHART --set existingSecrets=true,members=5"
                            + " | kubectl apply --dry-run=server -f -"))
                    .contains("updates to statefulset spec");
            node.await("kubectl exec stowage-0 -- ls /etc/stowage", "started");
            assertThat(node.run("kubectl exec stowage-0 -- ls /etc/stowage").lines())
                    .containsExactly("ca.crt", "secrets", "started", "stowage.conf", "tls.crt", "tls.key");
            final String member = " --as system:serviceaccount:storage:stowage-member";
            assertThat(node.refusal("kubectl get secret stowage-operator" + member))
                    .contains("Forbidden");
            assertThat(node.refusal("kubectl create configmap stowage-restoring" + member))
                    .contains("forbidden");
            assertThat(node.refusal("curl -fsSk https://" + addresses(" pod " + node.leader()) + ":5709/v1/pools"))
                    .as("a user without a credential")
                    .contains("401");

            final String pod = "curl -fsS http://" + addresses(" pod stowage-0");
            assertThat(node.refusal(pod + ":5708/metrics")).contains("404");
            assertThat(node.refusal(pod + ":5710/metrics")).contains("connect");
        }

        /** A second release of the same name has no leader, and the first has a member that cannot be scheduled. */
        private void raiseAlerts() throws IOException {
            Subprocess.assumeInstalled("prometheus");
            node.run(
                    "kubectl create -f $RESOURCES/operator-types.yaml; kubectl wait --for condition=Established crd --all");
            node.run(OPERATING.commands("Monitor the cluster"));
            // With the default values, members do not share a node, and so two of these stay pending.
            node.run("helm install stowage $CHART -n other --create-namespace --set monitoring.enabled=true");
            node.await("kubectl -n other events", "didn't match pod anti-affinity rules");
            final String prometheus = node.run("bash $RESOURCES/prometheus.sh");
            node.await(query("count(stowage_ready{namespace='storage'} == 1)", ".value[1]"), "[3]");
            final String alerts = "ALERTS{alertname=~'StowageHasNoLeader|StowageMemberMissing'";
            node.await(query(alerts + ",namespace='storage'}", ".metric.alertname"), "[]");

            node.run("kubectl cordon node; kubectl delete pod stowage-2");

            node.await(
                    query(alerts + ",alertstate='firing'}", ".metric.namespace + \":\" + .metric.alertname"),
                    "[other:StowageHasNoLeader other:StowageMemberMissing other:StowageMemberMissing"
                            + " storage:StowageMemberMissing]");
            assertThat(node.run(query(alerts + ",namespace='storage'}", ".metric.instance")))
                    .isEqualTo("[stowage-2]");
            assertThat(node.run("kubectl get pod stowage-2")).contains("Pending");

            node.run("helm uninstall stowage -n other; kubectl uncordon node");
            node.await(query(alerts + ",namespace='storage'}", ".metric.alertname"), "[]");
            node.run("kill " + prometheus);
        }

        /** Returns a command that prints one field of each result of a query, sorted and in brackets. */
        private static String query(final String expression, final String field) {
            return "curl -fsS http://127.0.0.1:9090/api/v1/query --data-urlencode \"query=" + expression + '"'
                    + " | jq -r '[.data.result[] | " + field + "] | sort | \"[\" + join(\" \") + \"]\"'";
        }

        private void deletePods(final String pods) throws IOException {
            final String before = addresses(pods);
            node.run("kubectl delete" + pods);
            node.awaitMembers(3);
            assertThat(addresses(pods).lines())
                    .doesNotContainAnyElementsOf(before.lines().toList());
        }

        private void replaceLeader() throws IOException {
            final String pod = node.leader();
            node.run(OPERATING.commands("Replace a member").replace("stowage-2", pod));
            node.awaitMembers(3);
            assertThat(node.run("kubectl logs " + pod)).contains("has fetched the state");
        }

        /** An update that cannot start must stop at its first member. */
        private void rollBack() throws IOException {
            final String others = addresses(" pod stowage-0 stowage-1");
            node.run(UPGRADE + " --set settings.journal.sync=sometimes");
            node.await("kubectl logs stowage-2", "sometimes");
            assertThat(node.refusal("""
                    echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "stowage-0"}}' |
                      kubectl create --raw /api/v1/namespaces/storage/pods/stowage-0/eviction -f -
                    """)).contains("disruption budget");
            node.run("helm rollback stowage --wait");
            node.awaitMembers(3);
            assertThat(addresses(" pod stowage-0 stowage-1")).isEqualTo(others);
        }

        private void upgrade() throws IOException {
            node.run("ctr -n k8s.io images tag $IMAGE localhost/stowage:next");
            node.run(OPERATING
                    .commands("Upgrade")
                    .replace("--wait", "--set image.tag=next,settings.limits.pools=99 --wait"));
            assertThat(node.run("kubectl get" + MEMBERS + " -o jsonpath={..spec.containers[0].image}")
                            .split(" ", -1))
                    .containsOnly("localhost/stowage:next");
        }

        private void reinstall() throws IOException {
            node.run("helm get values stowage -o yaml >values.yaml; " + UNINSTALL);
            node.run(INSTALL + " -f values.yaml");
        }

        private void restore() throws IOException {
            underWrites(() -> backUp("stowage", "busy"));
            // The load can verify only a backup that has all its writes.
            backUp("stowage", "idle");
            node.run(OPERATING.commands("Copy the backup"));
            node.run(stowage("pool create after-backup"));
            node.run("cp -r backup foreign; sed -i 's/cluster-id = \"./cluster-id = \"x/' foreign/backup.conf");
            assertThat(node.refusal(OPERATING.commands("Restore").replace(" backup", " foreign")))
                    .contains("is a backup of cluster x");
            final String pods = addresses(MEMBERS);
            assertThat(node.refusal("stowage/restore.sh stowage backup </dev/null"))
                    .contains("not confirmed");
            node.run("cp -r backup cut; truncate -s 1000 cut/snapshots/*");
            assertThat(node.refusal("stowage/restore.sh stowage cut <<<stowage"))
                    .contains("is damaged");
            assertThat(addresses(MEMBERS)).isEqualTo(pods);

            node.run("exec <<<stowage\n" + OPERATING.commands("Restore"));

            assertThat(node.run(stowage("pool list"))).contains("before-backup").doesNotContain("after-backup");
            assertThat(node.run("kubectl exec stowage-1 -- sh -c 'ls /var/lib/stowage/before-*'"))
                    .contains("archive");
            underWrites(() -> {});
        }

        private void backUp(final String directory, final String job) throws IOException {
            node.run(UPGRADE + " --set backup.claim=backups,backup.schedule=@yearly,backup.directory=" + directory);
            node.run("kubectl create job " + job + " --from cronjob/stowage-backup;"
                    + " kubectl wait --for condition=Complete --timeout 5m job/" + job);
        }

        private void loseMajority() throws IOException {
            final String survivor = node.leader();
            node.run("kubectl delete $(printf '%s\\n' {pvc/data-,pod/}stowage-{0,1,2} | grep -v " + survivor + ')');
            node.await("kubectl logs -l app.kubernetes.io/component=member", "run 'stowage cluster restore'");
            final String restore =
                    "exec <<<stowage\n" + OPERATING.commands("Restore").replace(" backup", " pod/" + survivor);
            // The connection is lost when two members have their new state.
            assertThat(node.refusal("""
                    kubectl() { [[ $* != 'exec stowage-2 '*'mv -T'* ]] && command kubectl "$@"; }
                    export -f kubectl
                    """ + restore)).contains("Do not start the members");
            assertThat(node.run(restore)).contains("Finishing an interrupted restore");
            underWrites(() -> {});
        }

        /** No disk has registered, so only the ConfigMap tells this from a first start. */
        private void loseAllVolumes() throws IOException {
            node.run("kubectl delete {pvc/data-,pod/}stowage-{0,1,2}");
            for (final String pod : List.of("stowage-0", "stowage-1", "stowage-2")) {
                node.await("kubectl logs " + pod, "has served before");
            }
            assertThat(node.refusal("kubectl exec stowage-0 -- stowage ready --wait 20"))
                    .contains("has served before");

            node.run(OPERATING.commands("Start afresh"));

            node.awaitMembers(3);
            assertThat(node.run(stowage("pool list"))).doesNotContain("before-backup");
            node.run(stowage("pool create before-backup"));
        }

        private void runAgents() throws IOException {
            node.run("""
                    install -d -o 5707 /var/lib/stowage-agent
                    for disk in a 'b c'; do mount --mkdir -t tmpfs -o size=4g,uid=5707 none "/var/lib/disks/$disk"; done
                    install -d -o 5707 /var/lib/disks/failed
                    """);
            node.run(OPERATING
                    .commands("Start the agents")
                    .replace(" topology.stowage.io/rack=rack-7", "")
                    .replace("--wait", "--set agents.disks=/var/lib/disks,agents.settings.trial.enabled=true"));
            node.await("kubectl logs daemonset/stowage-agent -c location", "kubectl label node node topology.stowage");
            node.run("kubectl label node node topology.stowage.io/rack=rack-7");
            node.await("ls /var/lib/disks/b*", "stowage-chunk");
            assertThat(node.run(stowage("node show node"))).contains("zone-a", "rack-7", "10201", "10202");
            node.await("kubectl logs daemonset/stowage-agent", "nothing is mounted at /var/lib/disks/failed");
            assertThat(node.run("ls /var/lib/disks/failed")).isEmpty();

            node.run("umount --lazy /var/lib/disks/a; chown 5707 /var/lib/disks/a");
            node.run("kubectl delete pod -l app.kubernetes.io/component=agent");
            node.await("kubectl logs daemonset/stowage-agent", "nothing is mounted at /var/lib/disks/a");
            assertThat(node.run("ls /var/lib/disks/a")).isEmpty();
        }

        /** This also covers lost Secrets, and those of {@code stowage init}. */
        private void resize() throws IOException {
            backUp("last", "last");
            node.run("rm -rf backup\n" + OPERATING.commands("Copy the backup"));
            node.run("helm get values stowage -o yaml >values.yaml; kubectl delete" + SECRETS);
            assertThat(node.refusal(UPGRADE)).contains("stowage-member is missing");
            node.run(UNINSTALL);
            assertThat(node.refusal(INSTALL)).contains("the volume data-stowage-0 belongs to a cluster");

            final String cluster = node.run("sed -n 's/^ *cluster-id = //p' backup/backup.conf");
            node.run(OPERATING
                    .commands("Supply your own")
                    .replace("0 1 2", "0 1 2 3 4")
                    .replace("init", "init --cluster " + cluster));
            node.run("kubectl create configmap stowage-restoring --from-literal restoring=true");
            node.run(INSTALL + " -f values.yaml --set members=5,existingSecrets=true");
            node.run(OPERATING.commands("Restore"));

            node.awaitMembers(5);
            assertThat(node.run(stowage("pool list"))).contains("before-backup");
            assertThat(node.run(stowage("health"))).doesNotContain("CERTIFICATE");
            backUp("five", "five");
            renewCertificates();
        }

        private void renewCertificates() throws IOException {
            final String expiry = "openssl s_client -connect " + addresses(" pod stowage-0")
                    + ":5709 </dev/null 2>/dev/null | openssl x509 -noout -enddate";
            final String before = node.run(expiry);

            node.run(OPERATING.commands("Renew the certificates"));

            final String renewed = node.run("openssl x509 -in files/member-0/tls.crt -noout -enddate");
            assertThat(renewed).isNotEqualTo(before);
            node.await(expiry, renewed);
            node.awaitMembers(5);
            assertThat(node.run(stowage("health"))).doesNotContain("CERTIFICATE");
        }

        /** Afterwards, the cluster must hold every reservation that was acknowledged since the installation. */
        private void underWrites(final Action action) throws IOException {
            ask("reserve");
            action.run();
            node.awaitMembers(3);
            ask("verify");
        }

        private void ask(final String command) throws IOException {
            load.outputWriter().append(command).append('\n').flush();
            final String answer = load.inputReader().readLine();
            System.out.println(command + ": " + answer);
            assertThat(answer)
                    .as("%s", node.run("uniq logs/load.log | tail -n 12"))
                    .startsWith("ok");
        }

        private String addresses(final String pods) throws IOException {
            return node.run("kubectl get" + pods + " --no-headers -o custom-columns=:status.podIP");
        }

        private String credentials() throws IOException {
            return node.run("kubectl get" + SECRETS + " -o json | jq -e '.items[].data' | sha256sum");
        }

        private static String stowage(final String command) {
            return "kubectl exec stowage-0 -- stowage " + command + " --timeout 120";
        }
    }
}
