package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.blockstore.BlockStore;
import io.stowage.system.blockstore.BlockStore.Daemon;
import io.stowage.system.blockstore.BlockStoreFaults;
import io.stowage.system.blockstore.VolumeWorkloads;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs a week's worth of operator tasks on a cluster of real processes with secrets and TLS, with an agent and the
 * example block store under load. At each step {@code health} must report any problem, and the commands in its hints,
 * run verbatim, must make the cluster healthy again. No workload may see wrong data or an I/O error.
 */
@Tag("long")
class OperatorsWeekIT {
    @TempDir
    private Path scratch;

    @Test
    @Timeout(3_000)
    void shouldReturnToHealthAfterEachOperatorTask() throws Exception {
        BlockStoreFaults.assumePrograms();
        try (MemberFleet fleet = MemberFleet.secure(ReleasedProgram.build(), scratch.resolve("members"));
                BlockStore store = overTls(fleet);
                SecureSetup setup = new SecureSetup(fleet, scratch);
                VolumeWorkloads workloads = new VolumeWorkloads(scratch, store, Long.getLong("tests.seed", 1))) {
            final Week week = new Week(fleet, store, workloads, scratch);
            store.runCommand("config", "set", "RECOVER_DELAY_MS", "15s");
            store.runCommand("config", "set", "EM_SESSION_TIMEOUT_MS", "10s");
            store.await(() -> store.replicas().size() == VolumeWorkloads.EXTENTS ? "" : "not all extents are written");

            week.step("upgrade from the last release, one member at a time", setup::upgrade);
            week.step("start an agent", setup::startAgent);
            week.step("renew the certificates", setup::renewCertificates);
            week.step("add a node", store::addNode);
            week.step("replace a dead disk", week::replaceADeadDisk);
            week.step("reboot in maintenance", week::reboot);
            week.step("lose a node, while its extent manager is away", week::loseANode);
            week.step("remove a node", week::removeANode);
            week.step("rename a node", week::renameANode);
            week.step("fill up", week::fillUp);
            week.step("grow to five members", setup::grow);
            week.step("rotate the CA", () -> setup.rotateCa(store));
            week.step("restore a backup", week::restoreABackup);

            workloads.finish();
            store.awaitConsistent();
            store.requireSameReplicas();
            fleet.stop();
        }
    }

    /**
     * Starts the block store over TLS. Its channel already lists the members that are added later, so its processes
     * need no restart then.
     */
    private BlockStore overTls(final MemberFleet fleet) throws IOException {
        fleet.awaitCaughtUp();
        final String channel = IntStream.range(0, MemberFleet.MAX_MEMBERS)
                .mapToObj(member -> "localhost:" + fleet.tlsPort(member))
                .collect(Collectors.joining(",", "tls:", ""));
        final Path ca = Files.copy(fleet.root().resolve("ca/ca.crt"), scratch.resolve(SecureSetup.STORE_CA));
        return new BlockStore(scratch, fleet.root(), channel, channel, "128M", List.of("-DtlsCa=" + ca));
    }

    private record Week(MemberFleet fleet, BlockStore store, VolumeWorkloads workloads, Path scratch) {
        private static final Pattern COMMAND = Pattern.compile("'stowage ([^']+)'");

        private interface Step {
            void run() throws IOException;
        }

        void step(final String name, final Step step) throws Exception {
            System.out.println("== " + name);
            step.run();
            store.awaitConsistent();
            store.await(() -> findings().isEmpty() ? "" : "after '" + name + "': " + findings());
            workloads.requireNoFailure();
        }

        void replaceADeadDisk() throws IOException {
            final Daemon daemon = fullest();
            // To the daemon, a missing directory looks like a dead disk.
            Files.move(daemon.directory, scratch.resolve("dead disk"));

            awaitFinding("DISK_GONE", "");
            followHint(awaitFinding("CHUNK_LOST", "no segment is missing"), "chunk replace");

            daemon.kill();
            store.restart(daemon);
        }

        void reboot() {
            final Daemon daemon = fullest();
            final int segments = daemon.files("thin", "thick").size();
            run("node maintenance " + daemon.node() + " on");
            daemon.kill();

            awaitFinding("MAINTENANCE", "");
            awaitFinding("SEGMENTS_STALE", "");
            store.restart(daemon);
            followHint(awaitFinding("NODE_MAINTENANCE", ""), "node maintenance");

            store.awaitConsistent();
            assertThat(daemon.files("thin", "thick")).as("nothing has moved").hasSize(segments);
        }

        void loseANode() {
            final Daemon daemon = fullest();
            store.killVolumeService();
            daemon.kill();
            store.daemons.remove(daemon);

            awaitFinding("CHUNK_SILENT", "");
            assertThat(awaitFinding("SEGMENT_MISSING", "nothing rebuilds")
                            .get("hint")
                            .asString())
                    .startsWith("start extent manager 1");
            store.restartVolumeService();
            followHint(awaitFinding("CHUNK_LOST", "no segment is missing"), "node remove");
        }

        void removeANode() {
            final Daemon daemon = fullest();

            assertThat(run("node remove " + daemon.node() + " --yes")).contains("may be switched off now");

            daemon.kill();
            store.daemons.remove(daemon);
        }

        void renameANode() {
            final Daemon daemon = fullest();
            run("node rename " + daemon.node() + " gamma");

            daemon.kill();
            store.restart(daemon);

            assertThat(run("node list")).contains("gamma").doesNotContain(daemon.node() + " ");
        }

        void fillUp() {
            assertThat(store.request("PUT", "/large/1G/thick", HttpURLConnection.HTTP_CONFLICT))
                    .contains("add space");
            int made = 0;
            while (store.send("PUT", "/small" + made + "/4M/thick").statusCode() == HttpURLConnection.HTTP_OK) {
                made++;
            }

            assertThat(awaitFinding("POOL_FULL", "").get("hint").asString()).contains("free space");
            for (int i = 0; i < made; i++) {
                store.request("DELETE", "/small" + i);
            }
        }

        /**
         * Takes a backup, kills all members, and restores the cluster. One node is added after the backup, and holds
         * data by the time of the restore.
         */
        void restoreABackup() throws IOException {
            final Path backup = scratch.resolve("backup");
            final Path old = scratch.resolve("old members");
            run("cluster backup --to " + backup);
            store.addNode();
            // The first volumes can get placements that were prefetched before the node joined.
            for (int i = 0; store.daemons.getLast().files("thick").isEmpty(); i++) {
                store.request("PUT", "/later" + i + "/4M/thick");
            }

            for (int member = 0; member < fleet.size() - 1; member++) {
                fleet.process(member).kill();
            }
            assertThat(awaitFinding("MEMBER_SILENT", "no majority is left")
                            .get("hint")
                            .asString())
                    .contains("'stowage cluster restore --from BACKUP'");
            fleet.process(fleet.size() - 1).kill();
            Files.move(fleet.root(), old);
            final List<String> restore = new ArrayList<>(List.of("cluster", "restore", "--from", backup.toString()));
            restore.addAll(List.of(
                    "--secrets",
                    old.resolve("member-0/secrets").toString(),
                    "--dir",
                    fleet.root().toString()));
            restore.addAll(List.of("--members", fleet.channel().substring("cluster:".length())));
            final ServerProcess restoring = fleet.run(restore.toArray(String[]::new));
            restoring.awaitSuccess();
            System.out.println(String.join("\n", restoring.output()));
            IoUtil.delete(old.toFile(), false);
            fleet.startAll(fleet.size());
        }

        private String operator() {
            return fleet.root().resolve("clients/operator").toString();
        }

        private Daemon fullest() {
            return store.daemons.stream()
                    .max(Comparator.comparingInt(
                            each -> each.files("thin", "thick").size()))
                    .orElseThrow();
        }

        private List<JsonNode> findings() {
            return Cli.parse(Cli.run("health", "--json", "--dir", operator()).out())
                    .get("findings")
                    .valueStream()
                    // The week keeps the last release's configuration, which has no login.
                    .filter(finding -> !finding.get("code").asString().equals("ACCESS_UNPROTECTED"))
                    .toList();
        }

        /**
         * Waits until {@code health} reports a finding with this code whose summary contains the text, and returns it.
         */
        private JsonNode awaitFinding(final String code, final String words) {
            final List<JsonNode> found = new ArrayList<>();
            store.await(() -> {
                final List<JsonNode> all = findings();
                all.stream()
                        .filter(each -> each.get("code").asString().equals(code))
                        .filter(each -> each.get("summary").asString().contains(words))
                        .forEach(found::add);
                return found.isEmpty() ? "no " + code + " with '" + words + "' in " + all : "";
            });
            final JsonNode finding = found.getFirst();
            System.out.println(code + ": " + finding.get("summary").asString() + "\n  -> "
                    + finding.get("hint").asString());
            return finding;
        }

        /**
         * Runs the command in a finding's hint that starts with {@code choice}, adding {@code --yes} if it needs
         * confirmation.
         */
        private void followHint(final JsonNode finding, final String choice) {
            final List<String> commands = COMMAND.matcher(finding.get("hint").asString())
                    .results()
                    .map(command -> command.group(1))
                    .filter(command -> command.startsWith(choice))
                    .toList();
            assertThat(commands).as("'%s' in %s", choice, finding).hasSize(1);
            run(commands.getFirst() + (choice.endsWith("maintenance") ? "" : " --yes"));
        }

        private String run(final String command) {
            final List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
            words.addAll(List.of("--timeout", "60", "--dir", operator()));
            final Cli.Result result = Cli.run(words.toArray(String[]::new));
            System.out.println("$ stowage " + command + "\n" + result.err() + result.out());
            assertThat(result.status()).as(result.err()).isZero();
            return result.out();
        }
    }
}
