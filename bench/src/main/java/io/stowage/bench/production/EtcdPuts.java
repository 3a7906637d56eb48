package io.stowage.bench.production;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.stowage.bench.curve.OpenLoopClient;
import io.stowage.bench.harness.BenchException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Sends puts to etcd without waiting. It uses a further connection only while the earlier ones are full. */
final class EtcdPuts implements OpenLoopClient {
    private static final ByteSequence VALUE = ByteSequence.from(new byte[Long.BYTES]);

    private final List<Client> clients = new ArrayList<>();
    private final List<Semaphore> windows = new ArrayList<>();
    private final IntConsumer onReply;
    private volatile @Nullable Throwable failure;

    EtcdPuts(final Supplier<Client> connect, final IntConsumer onReply) {
        this.onReply = onReply;
        while (clients.size() * EtcdContender.DEPTH_PER_CONNECTION < MAX_IN_FLIGHT) {
            clients.add(connect.get());
            windows.add(new Semaphore(EtcdContender.DEPTH_PER_CONNECTION));
            Wait.result(clients.getLast().getKVClient().put(EtcdContender.KEY, VALUE));
        }
    }

    @Override
    public boolean send(final int number) {
        for (int i = 0; i < clients.size(); i++) {
            final Semaphore window = windows.get(i);
            if (window.tryAcquire()) {
                final var _ = clients.get(i)
                        .getKVClient()
                        .put(EtcdContender.KEY, VALUE)
                        .whenComplete((_, error) -> {
                            window.release();
                            if (error == null) {
                                onReply.accept(number);
                            } else {
                                failure = error;
                            }
                        });
                return true;
            }
        }
        return false;
    }

    @Override
    public void flush() {
        final Throwable cause = failure;
        if (cause != null) {
            throw new BenchException("a put failed: " + cause.getMessage(), cause);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clients);
    }
}
