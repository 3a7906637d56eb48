package io.stowage.server.standalone;

import io.stowage.engine.state.Limits;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.host.Host;
import io.stowage.server.host.HostContext;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.tls.TlsListener;
import java.util.UUID;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A Stowage server without replication: the engine, its journal, and the client sessions in one process.
 *
 * <pre>{@code
 * try (StandaloneServer server = StandaloneServer.launch(new StandaloneServer.Context().directory(dir))) {
 *     barrier.await();
 * }
 * }</pre>
 *
 * <p>Runs on its own thread or, with {@link Context#useAgentInvoker}, on the thread that calls {@link #invoker()}.
 * Methods may be called from any thread unless they say otherwise.
 */
public final class StandaloneServer implements AutoCloseable {
    private final Context context;
    private final Host host;
    private final ServerAssembly assembly;

    private StandaloneServer(final Context context, final Host host) {
        this.context = context;
        this.host = host;
        this.assembly = new ServerAssembly(context, host);
    }

    /**
     * Starts a server: locks the data directory, replays the journal, and accepts clients.
     *
     * @param context the settings, which are concluded here and cannot be reused.
     * @return the server, to be closed by the caller.
     * @throws ServerException if a problem must be fixed first; the message says which.
     * @throws io.stowage.server.journal.JournalException if the journal or its directory cannot be used.
     */
    public static StandaloneServer launch(final Context context) {
        return Host.start(context.conclude(), host -> new StandaloneServer(context, host));
    }

    public Context context() {
        return context;
    }

    /** Returns the cluster ID, which was configured or generated at the first start. */
    public UUID clusterId() {
        return assembly.clusterId();
    }

    /** Returns the bound UDP endpoint as {@code host:port}, or null if the server accepts only IPC clients. */
    public @Nullable String endpoint() {
        return assembly.endpoint();
    }

    /**
     * Returns the port of the datagram listener for chunks, on the host of {@link #endpoint()}, or
     * {@link Context#NO_DATAGRAMS} if there is none.
     */
    public int datagramPort() {
        return assembly.datagramPort();
    }

    /**
     * Returns the base URL for metrics, health and readiness, such as {@code http://localhost:5707}, or null if there
     * is no admin listener.
     */
    public @Nullable String adminUrl() {
        return host.adminUrl();
    }

    /** Returns the TLS listener, or null if there is none. */
    public @Nullable TlsListener tls() {
        return host.tls();
    }

    /** Returns the TCP port of the TLS listener, or -1 if there is none. */
    public int tlsPort() {
        final TlsListener listener = host.tls();
        return listener == null ? -1 : listener.port();
    }

    /** Returns the log position of the newest entry, in bytes. The value may lag slightly. */
    public long journalPosition() {
        return assembly.journalPosition();
    }

    /** Returns the media driver's directory, through which local clients connect. */
    public String aeronDirectoryName() {
        return context.media().aeronDirectoryName();
    }

    /** Returns whether the server is running. It stops on {@link #close()} or after a fatal error. */
    public boolean isRunning() {
        return assembly.isRunning();
    }

    /** Returns what the server is waiting for, or an empty string if it is ready. */
    public String notReadyReason() {
        return host.status().notReadyReason();
    }

    /** Returns the fatal error that stopped the server, or null. */
    public @Nullable Throwable failure() {
        return assembly.failure();
    }

    /**
     * Returns the invoker of the duty cycle, which one thread must call repeatedly. Null unless
     * {@link Context#useAgentInvoker} is set.
     */
    public @Nullable AgentInvoker invoker() {
        return assembly.invoker();
    }

    /** Returns a summary of the final state, or null before {@link #close()}. */
    public @Nullable ServerSummary summary() {
        return host.summary();
    }

    /**
     * Notifies the clients, closes their sessions, and releases the journal, directory and media driver. If an invoker
     * is used, call this from the invoking thread.
     */
    @Override
    public void close() {
        assembly.close();
    }

    /** The launch settings of a standalone server, which {@link #launch} validates and freezes. */
    public static final class Context extends HostContext<Context> {
        /**
         * The default of {@link #limits(Limits)}. It allows the maximum number of extent managers, since a standalone
         * server's limits need not match those of other members.
         */
        public static final Limits LIMITS_DEFAULT = Limits.defaults().withExtentManagers(Limits.MAX_EXTENT_MANAGERS);

        /** The value for {@link #datagramPort(int)} that disables the datagram listener. */
        public static final int NO_DATAGRAMS = -1;

        private @Nullable UUID clusterId;
        private int[] startAfresh = {};
        private boolean useAgentInvoker;
        private int datagramPort = NO_DATAGRAMS;
        private EpochClock epochClock = SystemEpochClock.INSTANCE;
        private NanoClock nanoClock = SystemNanoClock.INSTANCE;

        /** Creates a context with default settings. The data directory must still be set. */
        public Context() {
            this(new HostConfig().limits(LIMITS_DEFAULT));
        }

        public Context(final HostConfig config) {
            super(config);
        }

        @Override
        protected Context self() {
            return this;
        }

        @Override
        protected @Nullable Membership membership() {
            return null;
        }

        /**
         * Sets the UDP endpoint to listen on; a shortcut for {@link MediaContext#endpoint(String)}.
         *
         * @param value {@code host:port}, with port 0 for any free port; empty for IPC only.
         */
        public Context endpoint(final String value) {
            media().endpoint(value);
            return this;
        }

        /**
         * Sets the port on which chunks may connect by plain datagrams, on the endpoint's host. This scales to
         * thousands of chunks, because such sessions need no Aeron streams.
         *
         * @param value the port, 0 for any free port, or {@link #NO_DATAGRAMS}.
         */
        public Context datagramPort(final int value) {
            requireNotConcluded();
            datagramPort = value;
            return this;
        }

        /** {@return the configured port of the datagram listener, which is disabled by default} */
        public int datagramPort() {
            return datagramPort;
        }

        /**
         * Sets the expected cluster ID. The directory of another cluster is then refused.
         *
         * @param value the ID, or null to use the directory's, or a random one for a new directory.
         */
        public Context clusterId(final @Nullable UUID value) {
            requireNotConcluded();
            clusterId = value;
            return this;
        }

        /**
         * Configures the server to restart an existing cluster, whose state is lost, on an empty directory. No space is
         * granted until each of the given extent managers has reported its usage or been removed.
         *
         * @param extentManagers their IDs; none for a normal start.
         */
        public Context startAfresh(final int... extentManagers) {
            requireNotConcluded();
            startAfresh = extentManagers.clone();
            return this;
        }

        public int[] startAfresh() {
            return startAfresh;
        }

        /** {@return the expected cluster ID, or null} */
        public @Nullable UUID clusterId() {
            return clusterId;
        }

        public Context maxBatchCommands(final int value) {
            config().set(Key.SERVER_MAX_BATCH_COMMANDS, value);
            return this;
        }

        public int maxBatchCommands() {
            return config().smallNumber(Key.SERVER_MAX_BATCH_COMMANDS);
        }

        /**
         * Sets whether the caller runs the main loop through {@link StandaloneServer#invoker()}, instead of a server
         * thread.
         */
        public Context useAgentInvoker(final boolean value) {
            requireNotConcluded();
            useAgentInvoker = value;
            return this;
        }

        /** {@return whether the caller runs the server's main loop, instead of a server thread} */
        public boolean useAgentInvoker() {
            return useAgentInvoker;
        }

        /** Sets the clock that timestamps log entries. */
        public Context epochClock(final EpochClock value) {
            requireNotConcluded();
            epochClock = value;
            return this;
        }

        /** {@return the clock that timestamps log entries} */
        public EpochClock epochClock() {
            return epochClock;
        }

        /** Sets the clock for session timeouts and tick intervals. */
        public Context nanoClock(final NanoClock value) {
            requireNotConcluded();
            nanoClock = value;
            return this;
        }

        /** {@return the clock for session timeouts and tick intervals} */
        public NanoClock nanoClock() {
            return nanoClock;
        }

        /**
         * Validates the settings and prevents further changes.
         *
         * @throws ServerException if they are invalid or inconsistent; the message names them.
         */
        public Context conclude() {
            concludeHost();
            require(
                    startAfresh.length == 0 || clusterId != null,
                    "startAfresh needs clusterId: name the cluster whose state is started afresh");
            require(
                    startAfresh.length <= limits().extentManagers(),
                    "startAfresh names " + startAfresh.length + " extent managers, but the limit is "
                            + limits().extentManagers());
            journal().epochClock(epochClock);
            checkCommandLength(longestCommandOfBatch(), "a batch of the journal");
            // Validate now, so that an invalid journal setting leaves the directory untouched.
            journal().copy().conclude();
            return this;
        }

        @Override
        public String toString() {
            return "StandaloneServer.Context{clusterId=" + clusterId + ", useAgentInvoker=" + useAgentInvoker + ", "
                    + super.toString() + '}';
        }
    }
}
