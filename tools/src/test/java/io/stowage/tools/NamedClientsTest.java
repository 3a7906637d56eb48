package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.stowage.agent.NodeAgent;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusQueryEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.config.Settings;
import io.stowage.engine.state.Limits;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Date;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.IoUtil;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests {@code stowage client} and the end of sessions whose credentials become invalid, on a standalone server and on three members. */
@Timeout(600)
class NamedClientsTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);
    private static final int PORTS_PER_MEMBER = 10;

    private final int firstPort = FreePorts.inARow(3 * PORTS_PER_MEMBER) + 1;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Path root;
    private String listeners = "tls:localhost:" + firstPort;

    @BeforeEach
    void chooseDirectory(@TempDir final Path scratch) throws IOException {
        root = scratch.toRealPath().resolve("files");
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldIssueADirectoryWithoutSecretsAndRenewIt() {
        assertThat(offline("client issue ada --role operator").errorLine(ExitCode.FAILED))
                .contains("stowage init'");
        offline("init --tls --tls-name localhost").text();
        for (final String wrong : List.of(
                "../ada --role operator",
                "a,OU=operator --role read-only",
                "agent --role operator",
                "a --role member",
                "a --role agent",
                "a --role agent --node node5",
                "a --role operator --em 1",
                "a --role extent-manager --em 4-1",
                "a --role extent-manager --em 0",
                "a --role operator --days 0")) {
            assertThat(offline("client issue " + wrong).status()).as(wrong).isEqualTo(ExitCode.USAGE);
        }
        assertThat(client("a")).doesNotExist();

        offline("client issue node5 --role agent --node 10.0.0.5,fd00::5 --days 1")
                .text();
        assertThat(client("node5").toFile().list()).containsOnly("stowage.conf", "ca.crt", "client.crt", "client.key");
        assertThat(offline("client issue node5 --role operator").errorLine(ExitCode.FAILED))
                .contains("already exists");
        final ClientIdentity issued =
                ClientIdentity.ofCertificate(files("node5").chain());
        assertThat(issued.kind()).isEqualTo(CredentialKind.NAMED_CERTIFICATE);
        assertThat(issued.scope().nodes()).containsOnly(IpAddresses.parse("10.0.0.5"), IpAddresses.parse("fd00::5"));

        offline("init --renew-certificates").text();
        final ClientIdentity renewed =
                ClientIdentity.ofCertificate(files("node5").chain());
        assertThat(renewed.expiryMs()).isGreaterThan(issued.expiryMs());
        assertThat(renewed)
                .usingRecursiveComparison()
                .ignoringFields("expiryMs")
                .isEqualTo(issued);
    }

    @Test
    @Tag("slow")
    void shouldRevokeClientsOfAServerAcrossRestartAndRestore() {
        final StandaloneServer server = initServer();
        issuePeople();
        offline("client issue grafana --role read-only --days 3").text();
        offline("client issue node5 --role agent --node 127.0.0.1").text();
        final BackgroundCommand agent = keep(new BackgroundCommand(
                arguments(client("node5"), "agent --chunks 2 --data-ip 127.0.0.1 --first-port " + (firstPort + 5))));
        KeeperFleet.await(() -> as("grafana", "chunk list").text().split("HEALTHY", -1).length == 3);
        KeeperFleet.await(() ->
                as("ada", "health").out().matches("(?s).*WARN +CLIENT_CERTIFICATE_EXPIRES.*grafana at 127.0.0.1.*"));
        assertThat(as("grafana", "pool create p").errorLine(ExitCode.FAILED)).contains("not permitted");
        assertThat(offline("pool list --connect ipc --timeout 60 --secrets " + root.resolve("secrets.read-only"))
                        .text())
                .contains("default");
        assertThat(as("ada", "client list").text()).containsPattern("node5 +CHUNK +NAMED_CERTIFICATE +127.0.0.1");

        revokeBobAndSharedCredentials(aeron(server), datagrams(server));
        assertThat(as(
                                "ada",
                                "client revoke --json --certificate "
                                        + client("node5").resolve("client.crt"))
                        .json()
                        .get("clients")
                        .toString())
                .contains("\"name\":\"node5\"", "--role agent --node 127.0.0.1")
                .doesNotContain("switch to TLS");
        assertThatThrownBy(() -> open(certified("node5").role(Role.CHUNK))).hasMessageContaining("'node5' is revoked");
        agent.close();

        final Path backup = root.resolveSibling("backup");
        assertThat(as("ada", "cluster backup --once --to " + backup).status()).isZero();
        as("ada", "client revoke grafana").text();
        server.close();
        assertThat(Cli.run("export", root.toString()).out())
                .contains("{\"command\":\"revoke\",\"kind\":\"NAME\",\"subject\":\"bob\"}");
        try (StandaloneServer _ = launchServer()) {
            assertRevoked("bob", "operator", "grafana");
        }

        final Path old = root;
        root = old.resolveSibling("restored");
        assertThat(offline("cluster restore --from " + backup + " --secrets " + old.resolve("secrets"))
                        .out())
                .contains("Repeat every 'stowage client revoke'");
        launchServer();
        assertThat(client("bob").resolve("secrets")).doesNotExist();
        assertRevoked("bob", "operator");
        as("grafana", "pool list").text();

        // The way back from a lockout is the server's own directory.
        Cli.run(arguments(root, "client reinstate --shared")).text();
        as("operator", "client reinstate bob").text();
        assertThat(as("bob", "client reinstate bob").errorLine(ExitCode.FAILED)).contains("no revocation");
        assertThat(as("bob", "client revocations --json").json()).hasSize(1);
    }

    @Test
    @Tag("slow")
    void shouldEndSessionsWhenTheirSecretIsRemovedOrTheirCertificateExpires() throws Exception {
        final StandaloneServer server = initServer();
        issuePeople();
        final StowageClient named = open(certified("ada"));
        final List<StowageClient> old = Stream.of(
                        aeron(server), datagrams(server), tls(new TlsFiles(root.resolve("ca.crt"), null, null)))
                .map(session -> open(session.secretsFile(root.resolve("secrets"))))
                .toList();

        server.context().sessions().renewSecrets(Secrets.generate(new SecureRandom()));

        old.forEach(NamedClientsTest::awaitLoss);
        assertThat(awaitLoss(openWithBriefCertificate("bob"))).contains("certificate has expired");
        named.poll((frame, offset, length) -> true);
        assertThat(named.state()).isEqualTo(StowageClient.State.OPEN);
    }

    @Test
    @Tag("slow")
    void shouldNameOnlyTheAgentInAMembersDirectoryAndLogItsRevocationOnce() throws IOException {
        offline("init --tls --members 0=localhost:" + (firstPort + 1)).text();
        listeners = Settings.ofFile(client("operator").resolve(Settings.FILE)).string(Key.CLIENT_CONNECT);
        assertThat(offline("client issue node5 --role agent --node 127.0.0.1").text())
                .contains("'agent-identity'");
        final String[] agent = ("agent --chunks 1 --data-ip 127.0.0.1 --first-port " + (firstPort + 9) + " --dir "
                        + member(0))
                .split(" ");
        final Path identity = Files.createDirectory(member(0).resolve("agent-identity"));
        assertThat(keep(new BackgroundCommand(agent)).result().errorLine(ExitCode.FAILED))
                .contains("copy all files");
        Files.move(client("node5"), identity, StandardCopyOption.REPLACE_EXISTING);
        launchMember(0);
        KeeperFleet.await(() -> as("operator", "client revocations").status() == 0);
        keep(new BackgroundCommand(agent));
        KeeperFleet.await(() -> as("operator", "chunk list").text().contains("HEALTHY"));
        assertThat(as("operator", "client list").text()).containsPattern("node5 +CHUNK +NAMED_CERTIFICATE");
        final List<ILoggingEvent> log = agentLog();

        as("operator", "client revoke node5").text();
        KeeperFleet.await(() -> !log.isEmpty() && Files.exists(member(0).resolve("cluster/revocations")));
        Cli.run(arguments(member(0), "pool list")).text();
        assertThat(log).singleElement().asString().contains("is lost");

        Cli.run(arguments(member(0), "client reinstate node5")).text();
        KeeperFleet.await(() -> log.size() > 1);
        assertThat(log).hasSize(2).last().asString().endsWith("again");
    }

    private List<ILoggingEvent> agentLog() {
        final Logger logger = (Logger) LoggerFactory.getLogger(NodeAgent.class);
        final ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        opened.addFirst(() -> {
            logger.detachAppender(log);
            logger.setLevel(null);
        });
        return log.list;
    }

    @Test
    @Tag("long")
    void shouldKeepRevocationsAcrossFailoverAndMemberReplacement() {
        final String list = initCluster();
        final List<ClusterMember> members =
                IntStream.range(0, 3).mapToObj(this::launchMember).toList();
        issuePeople();
        offline("client issue node5 --role agent --node 127.0.0.1").text();
        offline("client issue grafana --role read-only").text();
        KeeperFleet.await(() -> as("ada", "client revocations").status() == 0);
        keep(new BackgroundCommand(
                arguments(client("node5"), "agent --chunks 2 --data-ip 127.0.0.1 --first-port " + (firstPort + 7))));
        KeeperFleet.await(() -> as("grafana", "chunk list").out().split("HEALTHY", -1).length == 3);

        final String driver = keep(OwnDriver.launch(context -> context.errorHandler(ignored -> {})))
                .aeronDirectoryName();

        // when: one role's secret is removed
        final StowageClient service = open(new SessionContext()
                .channel("cluster:" + list)
                .aeronDirectoryName(driver)
                .role(Role.SERVICE_MANAGER)
                .secretsFile(root.resolve("secrets.service-manager")));
        IntStream.range(0, 3).forEach(id -> removeSecret(member(id), Role.SERVICE_MANAGER));
        awaitLoss(service);

        revokeBobAndSharedCredentials(
                new SessionContext().channel("cluster:" + list).aeronDirectoryName(driver),
                new SessionContext()
                        .channel(MemberEndpoints.parse(list).datagramChannel())
                        .role(Role.CHUNK));
        Cli.run(arguments(member(0), "cluster snapshot")).text();
        Cli.run("pool", "list", "--dir", member(0).toString(), "--connect", "cluster:" + list, "--timeout", "60")
                .text();

        // when: the leader stops, and returns without its data
        final ClusterMember leader =
                members.stream().filter(ClusterMember::isLeader).findFirst().orElseThrow();
        leader.close();
        KeeperFleet.await(() -> as("grafana", "client list").out().contains("node5"));
        assertRevoked("bob", "operator");
        Stream.of(Objects.requireNonNull(member(leader.memberId()).toFile().listFiles()))
                .filter(file -> !file.getName().matches("stowage.conf|secrets|.*\\.(crt|key)"))
                .forEach(file -> IoUtil.delete(file, false));
        final ClusterMember replaced = launchMember(leader.memberId());
        final ClientIdentity bob = ClientIdentity.ofCertificate(files("bob").chain());
        KeeperFleet.await(() -> replaced.context().sessions().access().refusalOf(bob) != null);
    }

    @Test
    @Tag("slow")
    void shouldRefuseAnOldTableOfANamedManagerOnAServer() {
        runTableDrill(aeron(initServer()));
    }

    @Test
    @Tag("slow")
    void shouldRefuseAnOldTableOfANamedManagerOnThreeMembers() {
        final String list = initCluster();
        IntStream.range(0, 3).forEach(this::launchMember);
        final OwnDriver driver = keep(OwnDriver.launch(context -> context.errorHandler(ignored -> {})));
        runTableDrill(new SessionContext().channel("cluster:" + list).aeronDirectoryName(driver.aeronDirectoryName()));
    }

    private void runTableDrill(final SessionContext aeron) {
        issuePeople();
        offline("client issue store --role extent-manager --em " + ExtentTableDrill.EM)
                .text();
        KeeperFleet.await(() -> as("ada", "em accept-table 1 none").status() == 0);
        keep(new BackgroundCommand(
                arguments(client("agent"), "agent --chunks 2 --data-ip 127.0.0.1 --first-port " + (firstPort + 7))));
        KeeperFleet.await(() -> as("ada", "chunk list").out().split("HEALTHY", -1).length == 3);

        final ExtentTableDrill drill =
                new ExtentTableDrill(command -> as("ada", command), openManager(certified("store")));
        drill.refuse(openManager(certified("store")));
        drill.refuse(openManager(aeron.secretsFile(root.resolve("secrets.extent-manager"))));
        drill.acceptRefusedTable();
        drill.overrideUnexplainedSegments();
    }

    private StowageClient openManager(final SessionContext session) {
        return open(session.role(Role.EXTENT_MANAGER).senderId(ExtentTableDrill.EM));
    }

    private void revokeBobAndSharedCredentials(final SessionContext aeron, final SessionContext datagrams) {
        final StowageClient bob = open(certified("bob"));
        assertThat(as("bob", "client revoke bob").errorLine(ExitCode.FAILED)).contains("your own credentials");
        assertThat(as("ada", "client revoke bob").text())
                .contains(
                        "OPERATOR at 127.0.0.1 (certificate 'bob')",
                        "client issue NEW-NAME --role operator",
                        "Role secrets still work");
        assertThat(awaitLoss(bob)).contains("'bob' is revoked");

        final List<StowageClient> shared = List.of(
                open(certified("operator")),
                open(aeron.secretsFile(root.resolve("secrets.operator"))),
                open(datagrams.secretsFile(root.resolve("secrets.agent"))));
        assertThat(as("ada", "client revoke --certificate " + client("agent").resolve("client.crt"))
                        .errorLine(ExitCode.FAILED))
                .contains("also holds a role secret");
        assertThat(as("operator", "client revoke --shared --force").errorLine(ExitCode.FAILED))
                .contains("your own credentials");
        final Cli.Result refused = as("ada", "client revoke --shared");
        assertThat(refused.errorLine(ExitCode.FAILED))
                .contains("CHUNK at 127.0.0.1 (address of node ", "datagrams or Aeron to TLS", "--force");
        assertThat(refused.out()).contains("client issue NAME --role agent --node 127.0.0.1", "Stowage::tls");
        assertThat(as("ada", "client revoke --shared --json").out()).isEmpty();
        assertThat(as("ada", "client revoke --shared --force").text())
                .contains("Stowage::tls", "Backups that follow the log");
        shared.forEach(NamedClientsTest::awaitLoss);
        assertRevoked("bob", "operator", "read-only");
        assertThatThrownBy(() -> open(tls(new TlsFiles(client("ada").resolve("ca.crt"), null, null))
                        .secretsFile(root.resolve("secrets.operator"))))
                .hasMessageContaining("are revoked");
    }

    private void assertRevoked(final String... names) {
        for (final String name : names) {
            assertThat(as(name, "pool list").errorLine(ExitCode.FAILED))
                    .as(name)
                    .contains("revoked");
        }
    }

    /** Waits until the server ends a session, and returns the reason. It keeps sending, because a datagram client learns of the end only from a reply. */
    private static String awaitLoss(final StowageClient session) {
        final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
        session.identity()
                .writeTo(
                        Blank.message(new StatusQueryEncoder(), frame, new MessageHeaderEncoder())
                                .header(),
                        1);
        KeeperFleet.await(() -> {
            session.poll((reply, offset, length) -> true);
            session.offer(frame, 0, MessageHeaderEncoder.ENCODED_LENGTH + StatusQueryEncoder.BLOCK_LENGTH);
            return session.state() != StowageClient.State.OPEN;
        });
        return session.lossText();
    }

    /** Connects with a certificate that has seconds left, and with more of them if the machine is too slow for that. */
    private StowageClient openWithBriefCertificate(final String name) throws Exception {
        final X509Certificate old = files(name).chain().getFirst();
        for (int seconds = 2; ; seconds *= 2) {
            try (PEMParser key = new PEMParser(Files.newBufferedReader(root.resolve("ca/ca.key")));
                    JcaPEMWriter out = new JcaPEMWriter(
                            Files.newBufferedWriter(client(name).resolve("client.crt")))) {
                out.writeObject(new JcaX509v3CertificateBuilder(
                                old.getIssuerX500Principal(),
                                old.getSerialNumber(),
                                old.getNotBefore(),
                                Date.from(Instant.now().plusSeconds(seconds)),
                                old.getSubjectX500Principal(),
                                old.getPublicKey())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA")
                                .build(new JcaPEMKeyConverter().getPrivateKey((PrivateKeyInfo) key.readObject()))));
            }
            try {
                return open(certified(name));
            } catch (final StowageException expired) {
                assertThat(seconds).as(expired.toString()).isLessThan(60);
            }
        }
    }

    private static void removeSecret(final Path directory, final Role role) {
        try {
            final Path file = directory.resolve("secrets");
            Files.writeString(file, Files.readString(file).replaceAll(role + "=.*", ""));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void issuePeople() {
        List.of("ada", "bob")
                .forEach(name ->
                        offline("client issue " + name + " --role operator").text());
    }

    /** Creates the files of three members, and returns the member list. */
    private String initCluster() {
        final String list = IntStream.range(0, 3)
                .mapToObj(id -> id + "=localhost:" + (firstPort + id * PORTS_PER_MEMBER + 1))
                .collect(Collectors.joining(","));
        offline("init --tls --members " + list).text();
        listeners = Settings.ofFile(client("operator").resolve(Settings.FILE)).string(Key.CLIENT_CONNECT);
        return list;
    }

    private StandaloneServer initServer() {
        offline("init --tls --tls-name localhost").text();
        return launchServer();
    }

    private StandaloneServer launchServer() {
        final Map<String, String> ports =
                Map.of("tls.endpoint", "localhost:" + firstPort, "server.endpoint", "localhost:" + (firstPort + 1));
        return keep(StandaloneServer.launch(
                ServerSettings.context(settings(root, ports), root).limits(Limits.small())));
    }

    private ClusterMember launchMember(final int id) {
        final Map<String, String> cluster = Map.of(
                "cluster.election-timeout",
                "5s",
                "cluster.startup-canvass-timeout",
                "10s",
                "cluster.log-term-bytes",
                "1MiB");
        return keep(ClusterMember.launch(ServerSettings.memberContext(settings(member(id), cluster), member(id), null)
                .limits(Limits.small())));
    }

    private static Settings settings(final Path directory, final Map<String, String> more) {
        final Map<String, String> values = new HashMap<>(more);
        values.putAll(Map.of(
                "admin.endpoint",
                "none",
                "session.max-sessions",
                "64",
                "session.timeout",
                "60s",
                "session.handshake-timeout",
                "30s",
                "media.liveness-timeout",
                "60s",
                "server.max-command-bytes",
                "64KiB"));
        return Settings.load(directory.resolve(Settings.FILE), values);
    }

    private static SessionContext aeron(final StandaloneServer server) {
        return new SessionContext().channel(Protocol.IPC_CHANNEL).aeronDirectoryName(server.aeronDirectoryName());
    }

    private static SessionContext datagrams(final StandaloneServer server) {
        return new SessionContext()
                .channel("datagram:localhost:" + server.datagramPort())
                .role(Role.CHUNK);
    }

    private SessionContext certified(final String name) {
        return tls(files(name));
    }

    private SessionContext tls(final TlsFiles files) {
        return new SessionContext().channel(listeners).tls(new TlsConnector(files));
    }

    private TlsFiles files(final String name) {
        final Path directory = client(name);
        return new TlsFiles(
                directory.resolve("ca.crt"), directory.resolve("client.crt"), directory.resolve("client.key"));
    }

    private StowageClient open(final SessionContext session) {
        return keep(StowageClient.connect(
                session.incarnation(1).connectTimeoutNs(TIMEOUT_NS).errorHandler(lost -> {})));
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        opened.addFirst(resource);
        return resource;
    }

    private Path client(final String name) {
        return root.resolve("clients").resolve(name);
    }

    private Path member(final int id) {
        return root.resolve("member-" + id);
    }

    private Cli.Result offline(final String command) {
        return Cli.run((command + " --dir " + root).split(" "));
    }

    private Cli.Result as(final String name, final String command) {
        return Cli.run(arguments(client(name), command));
    }

    private String[] arguments(final Path directory, final String command) {
        return (command + " --dir " + directory + " --connect " + listeners + " --timeout 60").split(" ");
    }
}
