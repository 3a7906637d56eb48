package io.stowage.system.packages;

import static io.stowage.system.packages.KubernetesManual.REFERENCE;
import static io.stowage.system.packages.KubernetesNode.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Installs the Helm chart on the kinds of cluster that {@link KubernetesIT}, with IPv4 only, does not cover. */
@Timeout(value = 1_800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledIfSystemProperty(named = "assembly.skipAssembly", matches = "true", disabledReason = "no image was built")
@Tag("long")
class KubernetesPlatformsIT {
    private static final String AGENTS =
            "agents.nodeSelector.role=storage,agents.disks=/var/lib/disks,agents.settings.trial.enabled=true";
    private static final String STATUS = "kubectl exec stowage-0 -- stowage status --timeout 120";
    private static final String FAMILIES = "kubectl get service stowage -o jsonpath={.spec.ipFamilies[*]}";
    private static final String USER = "kubectl exec stowage-0 -- ls -lnd /proc/1 | cut -d ' ' -f 3,4";

    @TempDir
    private Path scratch;

    @Test
    void shouldRunAsADependencyWithAssignedIdsAndIpv6First() throws IOException {
        KubernetesNode.with(scratch, "IPv6 IPv4", node -> {
            node.run("kubectl create -f $RESOURCES/assigned-ids.yaml -f $RESOURCES/backups.yaml");
            Files.createDirectories(scratch.resolve("store/charts"));
            Files.writeString(scratch.resolve("store/Chart.yaml"), """
                    apiVersion: v2
                    name: store
                    version: 1.0.0
                    dependencies: [{name: stowage, version: ">=0.0.0-0", alias: chunks, condition: chunks.enabled}]
                    """);
            final String digest = node.run("ctr -n k8s.io images list name==$IMAGE | grep -o 'sha256:[0-9a-f]*'");
            node.run("ctr -n k8s.io images tag $IMAGE localhost/pinned@" + digest);
            node.run(
                    "cp $CHART store/charts; helm install store ./store --set chunks.enabled=false,global.region=north");

            node.run(upgradeParent(
                    SMALL + ",enabled=true,fullnameOverride=stowage,backup.claim=backups,backup.schedule=@yearly"
                            + ",image.repository=localhost/pinned,image.pullPolicy=Never,image.digest=" + digest));

            node.awaitMembers(3);
            assertThat(node.run(FAMILIES)).isEqualTo("IPv6 IPv4");
            assertThat(node.run(USER)).startsWith("1000680000 ");
            assertThat(node.refusal(upgradeParent("fullnameOverride=renamed")))
                    .contains("Set fullnameOverride=stowage");
            replaceLeaderPod(node);
            node.run("kubectl create job first --from cronjob/stowage-backup;"
                    + " kubectl wait --for condition=Complete --timeout 5m job/first");
            prepareDisk(node);
            node.run(upgradeParent(AGENTS));
            awaitChunk(node, "fd00:244:0:0:0:0:0:1");
        });
    }

    @Test
    void shouldUpgradeAReleasedChartWithIpv4First() throws IOException {
        Files.copy(ReleasedProgram.chart(), scratch.resolve("released.tgz"));
        KubernetesNode.with(scratch, "IPv4 IPv6", node -> {
            prepareDisk(node);
            node.run("kubectl create -f $RESOURCES/backups.yaml");
            node.run("helm install stowage released.tgz --set " + SMALL + ',' + AGENTS
                    + ",backup.claim=backups,backup.schedule=@yearly,image.tag=" + Version.text());
            node.awaitMembers(3);
            awaitChunk(node, "10.244.0.1");
            node.run("kubectl exec stowage-0 -- stowage pool create kept --timeout 120");
            // On OpenShift, these pods would have been allowed their fixed ID.
            node.run("sed '/^---/,$d' $RESOURCES/assigned-ids.yaml | kubectl create -f -");
            node.await("kubectl api-versions", "security.openshift.io/v1");

            node.run("helm upgrade stowage $CHART --reuse-values; kubectl rollout status statefulset/stowage");

            node.awaitMembers(3);
            assertThat(node.run(FAMILIES)).isEqualTo("IPv4 IPv6");
            assertThat(node.run("kubectl get pod stowage-0 -o jsonpath={.spec.securityContext.fsGroup}"))
                    .isEqualTo("5707");
            assertThat(node.run("kubectl exec stowage-0 -- stowage pool list --timeout 120"))
                    .contains("kept");
            node.run("helm rollback stowage 1");
        });
    }

    @Test
    void shouldRunWithIpv6OnlyOnceTheClusterDomainIsCorrected() throws IOException {
        KubernetesNode.with(scratch, "IPv6", node -> {
            prepareDisk(node);
            node.run("helm install stowage $CHART --set " + SMALL + ",clusterDomain=example.org");
            node.await("kubectl logs stowage-0", "but this cluster's domain is cluster.local");
            assertThat(node.refusal("helm upgrade stowage $CHART --set " + SMALL))
                    .contains("Correct the cluster domain");

            node.run(REFERENCE
                    .commands("Correct the cluster domain")
                    .replace("=DOMAIN", "=cluster.local," + AGENTS + ",agents.requireMountPoints=false"));

            node.awaitMembers(3);
            assertThat(node.run(FAMILIES)).isEqualTo("IPv6");
            awaitChunk(node, "fd00:244:0:0:0:0:0:1");
            assertPlainDirectoriesFollowFstab(node);
        });
    }

    private static String upgradeParent(final String values) {
        return "helm upgrade store ./store --reset-then-reuse-values --set chunks." + values.replace(",", ",chunks.");
    }

    private static void assertPlainDirectoriesFollowFstab(final KubernetesNode node) throws IOException {
        node.run("""
                install -d -o 5707 /var/lib/disks/{failed,plain}
                echo 'LABEL=failed /var/lib/disks/failed ext4 nofail 0 2' >/etc/fstab
                kubectl delete pod -l app.kubernetes.io/component=agent
                """);
        node.await("ls /var/lib/disks/plain", "stowage-chunk");
        node.await("kubectl logs daemonset/stowage-agent", "nothing is mounted at /var/lib/disks/failed");
        assertThat(node.run("ls /var/lib/disks/failed")).isEmpty();
    }

    /** The new pod has new addresses, which its peers must find. */
    private static void replaceLeaderPod(final KubernetesNode node) throws IOException {
        node.run("kubectl delete pod " + node.leader());
        node.awaitMembers(3);
        assertThat(node.run(STATUS)).contains("encryption between them is on");
    }

    private static void prepareDisk(final KubernetesNode node) throws IOException {
        node.run("""
                install -d -o 5707 /var/lib/stowage-agent
                mount --mkdir -t tmpfs -o size=4g,uid=5707 none /var/lib/disks/a
                kubectl label node node role=storage topology.kubernetes.io/zone=zone-a topology.stowage.io/rack=rack-7
                """);
    }

    private static void awaitChunk(final KubernetesNode node, final String address) throws IOException {
        node.await("ls /var/lib/disks/a", "stowage-chunk");
        assertThat(node.run("kubectl exec stowage-0 -- stowage node show node --timeout 120"))
                .contains(address, "rack-7", "10201");
    }
}
