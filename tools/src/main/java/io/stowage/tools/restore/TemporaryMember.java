package io.stowage.tools.restore;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a temporary single-member cluster just long enough to take a snapshot. It binds only to loopback, uses
 * none of the configured listeners, and has secrets that no other process knows.
 */
public final class TemporaryMember {
    /**
     * The temporary member's ID. It avoids the usual IDs, because a member list in the loaded state may assign those to
     * other hosts.
     */
    private static final int NUMBER = 99;

    private static final int FIRST_PORT = 20_000;
    private static final int PORTS = 12_000;
    private static final int TRIES = 100;
    private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long SESSION_LIMIT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long POLL_INTERVAL_MS = 20;

    private TemporaryMember() {}

    /**
     * Starts the temporary member, waits until it leads, takes a snapshot, and stops it.
     *
     * @param first the server directory to load the initial state from, or null if {@code directory} already has a
     *     state.
     * @param isCopy whether the state may be outdated, so that chunks may have registered since it was written.
     * @param upgrade whether the feature level may rise; overrides the settings.
     */
    public static void saveState(
            final Path directory,
            final Settings settings,
            final UUID clusterId,
            final @Nullable Path first,
            final boolean isCopy,
            final UpgradePolicy upgrade) {
        final Map<Key, @Nullable String> own = new EnumMap<>(Key.class);
        own.put(Key.SERVER_CLUSTER_ID, clusterId.toString());
        own.put(Key.CLUSTER_MEMBERS, NUMBER + "=localhost:" + freePorts());
        own.put(Key.CLUSTER_MEMBER, Integer.toString(NUMBER));
        own.put(Key.CLUSTER_NODE, "");
        own.put(Key.CLUSTER_ENCRYPTION, "off");
        own.put(Key.CLUSTER_JOURNAL, "true");
        own.put(Key.SERVER_SECRETS_FILE, "");
        own.put(Key.SERVER_CPUS, "");
        final SecureRandom random = new SecureRandom();
        final ClusterMemberContext context = ServerSettings.memberContext(
                        settings.withoutListeners().with(own), directory, NUMBER)
                .secrets(Secrets.generate(random).withMembers(random, List.of(NUMBER)))
                .upgradePolicy(upgrade)
                .firstState(first)
                .firstStateIsCopy(isCopy);
        try (ClusterMember member = ClusterMember.launch(context)) {
            await(member, member::isLeader);
            if (member.position() == 0) {
                beginState(member);
            }
            // A journal without an entry does not record its position. The next tick adds one, if nothing else has.
            final long loadedPosition = new SnapshotStore(directory).newestPosition();
            await(member, () -> member.position() > loadedPosition);
            await(member, member::takeSnapshot);
            await(member, () -> member.snapshotCount() > 0);
        }
    }

    /**
     * Opens and closes a session to initialise a cluster that never had a client. The state, including its ID and seed,
     * is created with the first session.
     */
    private static void beginState(final ClusterMember member) {
        try (ServerConnection connection = ServerConnection.toMembers(
                member.context().members(),
                SESSION_LIMIT_NS,
                member.context().sessions().secrets())) {
            BlockingOperator.connect(connection.newSession(Role.OPERATOR), SESSION_LIMIT_NS)
                    .close();
        }
    }

    private static void await(final ClusterMember member, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + LIMIT_NS;
        while (!condition.getAsBoolean()) {
            final Throwable failure = member.failure();
            if (failure != null) {
                throw new ToolException("the state cannot be taken over: " + failure.getMessage(), failure);
            }
            if (!member.isRunning() || System.nanoTime() - deadlineNs > 0) {
                throw new ToolException("the state was not saved in time; look into "
                        + member.context().directory());
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ToolException("interrupted; run the command again", e);
            }
        }
    }

    /** Finds as many consecutive free UDP ports as a member needs, and returns the first. */
    private static int freePorts() {
        for (int i = 0; i < TRIES; i++) {
            final int first = FIRST_PORT + ThreadLocalRandom.current().nextInt(PORTS);
            if (IntStream.range(first, first + MemberEndpoints.PORTS).allMatch(TemporaryMember::isFree)) {
                return first;
            }
        }
        throw new ToolException("there are no " + MemberEndpoints.PORTS + " free UDP ports in a row on this machine");
    }

    private static boolean isFree(final int port) {
        try (DatagramSocket socket =
                new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            return socket.isBound();
        } catch (final IOException taken) {
            return false;
        }
    }
}
