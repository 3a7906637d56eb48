package io.stowage.bench.production;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.support.Observers;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.stowage.bench.cluster.EtcdCluster;
import io.stowage.bench.cluster.Members;
import io.stowage.bench.curve.CurvePoint;
import io.stowage.bench.curve.CurveSubject;
import io.stowage.bench.daemons.Daemons;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.SelfSigned;
import io.stowage.client.TlsFiles;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import javax.net.ssl.SSLException;
import org.agrona.CloseHelper;

/** etcd with mutual TLS for clients and peers. Its gRPC clients connect to the leader, so that no write is forwarded. */
final class EtcdContender implements Contender {
    static final ByteSequence KEY = ByteSequence.from("setting", StandardCharsets.UTF_8);

    /** jetcd renews a lease after a third of this time, which is a chunk's keepalive interval. */
    private static final long LEASE_SECONDS = 6;

    /** Below the server's limit of 250 concurrent HTTP/2 streams. */
    static final int DEPTH_PER_CONNECTION = 128;

    private final EtcdCluster cluster;
    private final SslContext tls;
    private final List<Client> leaseHolders = new CopyOnWriteArrayList<>();
    private String version = "";

    EtcdContender(final Path program, final Path directory) {
        final TlsFiles files = SelfSigned.make(directory);
        final File certificate = Objects.requireNonNull(files.certificate()).toFile();
        try {
            tls = GrpcSslContexts.forClient()
                    .trustManager(certificate)
                    .keyManager(certificate, Objects.requireNonNull(files.key()).toFile())
                    .build();
        } catch (final SSLException e) {
            throw new BenchException("cannot set up TLS for etcd's client: " + e.getMessage(), e);
        }
        cluster = new EtcdCluster(program, directory, MEMBERS, files);
    }

    String version() {
        return version;
    }

    @Override
    public void start() {
        version = cluster.start();
    }

    @Override
    public Members members() {
        return cluster;
    }

    @Override
    public void startKeepAlives() {
        final Set<Long> renewed = ConcurrentHashMap.newKeySet();
        for (int node = 0; node < CHUNKS / Daemons.CHUNKS_PER_NODE; node++) {
            leaseHolders.add(client());
            final Lease leases = leaseHolders.getLast().getLeaseClient();
            for (int i = 0; i < Daemons.CHUNKS_PER_NODE; i++) {
                leases.keepAlive(
                        Wait.result(leases.grant(LEASE_SECONDS)).getID(),
                        Observers.observer(reply -> renewed.add(reply.getID())));
            }
        }
        Wait.until("etcd to renew all leases", () -> renewed.size() == CHUNKS);
    }

    @Override
    public void stopKeepAlives() {
        CloseHelper.closeAll(leaseHolders);
        leaseHolders.clear();
    }

    @Override
    public Writer connect() {
        final Client client = client();
        return new Writer() {
            @Override
            public void write(final long value) {
                put(client, value);
            }

            @Override
            public long read() {
                return Long.parseLong(stored(client).getValue().toString(StandardCharsets.UTF_8));
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    @Override
    public BlockingClient connectBlocking(final int number) {
        final Client client = client();
        return new BlockingClient() {
            @Override
            public long call() {
                return put(client, number);
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    @Override
    public CurveSubject curveSubject() {
        return new CurveSubject(
                CurvePoint.ETCD,
                onReply -> new EtcdPuts(this::client, onReply),
                cluster.processes().stream().map(Process::toHandle).toList(),
                null);
    }

    @Override
    public double pipeline(final int depth, final LongPredicate sendsAtNs, final Runnable onReply) {
        final List<Client> clients = new ArrayList<>();
        try {
            while (clients.size() * DEPTH_PER_CONNECTION < depth) {
                clients.add(client());
                put(clients.getLast(), 0);
            }
            final long versionBefore = stored(clients.getFirst()).getVersion();
            final Semaphore window = new Semaphore(depth);
            final long begunNs = System.nanoTime();
            int sent = 0;
            for (; sendsAtNs.test(System.nanoTime() - begunNs); sent++) {
                window.acquireUninterruptibly();
                final var _ = clients.get(sent % clients.size())
                        .getKVClient()
                        .put(KEY, bytes(sent))
                        .orTimeout(Wait.TIMEOUT_NS, TimeUnit.NANOSECONDS)
                        .thenRun(onReply)
                        .whenComplete((_, _) -> window.release());
            }
            window.acquireUninterruptibly(depth);
            final long elapsedNs = System.nanoTime() - begunNs;
            final long written = stored(clients.getFirst()).getVersion() - versionBefore;
            if (written != sent) {
                throw new BenchException("etcd stored " + written + " of " + sent + " writes");
            }
            return sent * 1e9 / elapsedNs;
        } finally {
            CloseHelper.closeAll(clients);
        }
    }

    @Override
    public long killLeader() {
        return cluster.kill(cluster.leader());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(this::stopKeepAlives, cluster);
    }

    private Client client() {
        return Client.builder()
                .endpoints(cluster.clientUrl(cluster.leader()))
                .authority("localhost")
                .sslContext(tls)
                .build();
    }

    /** Returns the write's revision. */
    private static long put(final Client client, final long value) {
        return Wait.result(client.getKVClient().put(KEY, bytes(value)))
                .getHeader()
                .getRevision();
    }

    private static KeyValue stored(final Client client) {
        return Wait.result(client.getKVClient().get(KEY)).getKvs().getFirst();
    }

    private static ByteSequence bytes(final long value) {
        return ByteSequence.from(Long.toString(value), StandardCharsets.UTF_8);
    }
}
