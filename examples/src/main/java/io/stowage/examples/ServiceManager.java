package io.stowage.examples;

import io.stowage.client.OperatorClient;
import io.stowage.client.OperatorListener;
import io.stowage.client.ResultText;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.frame.OfferCode;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusReplyDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * An example service manager. It reads the following commands from standard input and sends them to the server. It also
 * prints the events on which a real service manager would move its service replicas.
 *
 * <pre>
 * register IP NAME ZONE RACK
 * start-maintenance NODE_ID
 * end-maintenance NODE_ID
 * licence MAX_NODES 2030-01-01T00:00:00Z
 * </pre>
 */
public final class ServiceManager implements OperatorListener {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Queue<ToLongFunction<OperatorClient>> unsent = new ConcurrentLinkedQueue<>();
    private final Map<Long, ToLongFunction<OperatorClient>> unanswered = new HashMap<>();
    private final Set<Integer> inMaintenance = new HashSet<>();
    private long stableVersion;

    public static void main(final String... args) {
        if (args.length < 2) {
            System.err.println("usage: ServiceManager CHANNEL SECRETS [CA_CERTIFICATE]");
            System.exit(2);
        }
        final ServiceManager manager = new ServiceManager();
        try (OperatorClient client = OperatorClient.connect(session(args), TIMEOUT_NS, manager)) {
            final Thread input = Thread.ofPlatform().daemon().start(manager::readCommands);
            final SleepingMillisIdleStrategy idle = new SleepingMillisIdleStrategy(10);
            while (input.isAlive() || !manager.unsent.isEmpty() || !manager.unanswered.isEmpty()) {
                manager.sendNext(client);
                idle.idle(client.poll());
            }
        } catch (final StowageException failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
        }
    }

    private static SessionContext session(final String... args) {
        final SessionContext session =
                new SessionContext().role(Role.SERVICE_MANAGER).channel(args[0]).secretsFile(Path.of(args[1]));
        return args.length > 2
                ? session.tls(new TlsConnector(new TlsFiles(Path.of(args[2]), null, null)))
                : session.embeddedDriver(true);
    }

    /**
     * Reads commands from standard input on a separate thread. It only queues them, because the client is not
     * thread-safe.
     */
    private void readCommands() {
        final Scanner input = new Scanner(System.in, StandardCharsets.UTF_8);
        while (input.hasNextLine()) {
            final String[] words = input.nextLine().strip().split("\\s+", -1);
            unsent.add(client -> send(client, words));
        }
    }

    private static long send(final OperatorClient client, final String... words) {
        return switch (words[0] + '/' + words.length) {
            case "register/5" -> client.registerNode(words[1], words[2], words[3], words[4], "");
            case "start-maintenance/2" -> client.maintenance(Integer.parseInt(words[1]), 0, true);
            case "end-maintenance/2" -> client.maintenance(Integer.parseInt(words[1]), 0, false);
            case "licence/3" ->
                client.licence(
                        Long.parseLong(words[1]), 0, 0, Instant.parse(words[2]).toEpochMilli());
            default -> throw new IllegalArgumentException("unknown command '" + String.join(" ", words) + "'");
        };
    }

    /** Sends the first queued request. The request stays queued while there is no session or the channel is full. */
    private void sendNext(final OperatorClient client) {
        final ToLongFunction<OperatorClient> next = unsent.peek();
        if (next == null) {
            return;
        }
        try {
            final long code = next.applyAsLong(client);
            if (code > 0) {
                unanswered.put(code, next);
            } else if (OfferCode.isTransient(code)) {
                return;
            } else {
                System.out.println("not sent: " + OfferCode.text(code));
            }
        } catch (final RuntimeException wrongInput) {
            System.out.println("not sent: " + wrongInput.getMessage());
        }
        unsent.remove();
    }

    @Override
    public void onReply(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found,
            final long position,
            final int id) {
        final ToLongFunction<OperatorClient> request = unanswered.remove(correlationId);
        if (reason == Reason.STOP_CHECK_PENDING && request != null) {
            // The extent managers are still counting what depends on the node.
            unsent.add(request);
        } else if (result != ResultCode.OK) {
            System.out.println("refused: " + ResultText.of(result, reason, expected, found));
        } else {
            System.out.println(id == 0 ? "done" : "registered node " + id);
        }
    }

    @Override
    public void onUnknown(final long correlationId) {
        unanswered.remove(correlationId);
        System.out.println("no reply; the commands are safe to repeat");
        queryState();
    }

    @Override
    public void onMaintenanceChanged(final int node, final boolean isOn, final long untilMs) {
        if (isOn ? inMaintenance.add(node) : inMaintenance.remove(node)) {
            System.out.println("node " + node + (isOn ? " is in maintenance: move services away" : " is in service"));
        }
    }

    @Override
    public void onTopologyStable(final long topologyVersion, final long nodeMapVersion) {
        if (topologyVersion != stableVersion) {
            stableVersion = topologyVersion;
            System.out.println("topology " + topologyVersion + " is stable: place services");
        }
    }

    @Override
    public void onConnected(final StowageClient session) {
        queryState();
    }

    @Override
    public void onLeaderChange(final int memberId) {
        queryState();
    }

    @Override
    public void onDisconnected(final StowageException failure, final boolean isFinal) {
        System.err.println(failure.getMessage());
        if (isFinal) {
            System.exit(1);
        }
    }

    /** Queues queries for the status and the nodes, because events are lost while there is no session or no leader. */
    private void queryState() {
        unsent.add(OperatorClient::queryStatus);
        unsent.add(client -> client.queryNodes(0, 0));
    }

    @Override
    public void onStatus(final long correlationId, final StatusReplyDecoder status) {
        unanswered.remove(correlationId);
        if (status.topologyStable() == BooleanType.TRUE) {
            onTopologyStable(status.topologyVersion(), status.nodeMapVersion());
        }
    }

    @Override
    public void onNodes(final long correlationId, final NodesReplyDecoder page) {
        unanswered.remove(correlationId);
        final int next = (int) page.next();
        for (final NodesReplyDecoder.RowsDecoder node : page.rows()) {
            onMaintenanceChanged((int) node.node(), node.maintenance() == BooleanType.TRUE, node.maintenanceUntil());
        }
        if (next != 0) {
            unsent.add(client -> client.queryNodes(next, 0));
        }
    }
}
