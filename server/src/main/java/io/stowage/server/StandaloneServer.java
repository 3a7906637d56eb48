package io.stowage.server;

import io.stowage.engine.Limits;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.host.Host;
import io.stowage.server.standalone.ServerAssembly;
import io.stowage.server.tls.TlsDoor;
import java.util.UUID;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A chunk manager in one process: the engine, its journal, and the sessions of its clients.
 *
 * <pre>{@code
 * try (StandaloneServer server = StandaloneServer.launch(new StandaloneServer.Context().directory(dir))) {
 *     barrier.await();
 * }
 * }</pre>
 *
 * <p>Runs on a thread of its own, or, with {@link Context#useAgentInvoker}, wherever {@link #invoker()} is invoked. The methods
 * here may be called from any thread unless they say otherwise.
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
     * Starts a server: takes the directory, replays the journal, and serves.
     *
     * @param context settings; concluded here, used for one server only.
     * @return the server, to be closed by the caller.
     * @throws ServerException                            if something has to be put right first; the message says what.
     * @throws io.stowage.server.journal.JournalException the same, for the journal and its directory.
     */
    public static StandaloneServer launch(final Context context) {
        return Host.start(context.conclude(), host -> new StandaloneServer(context, host));
    }

    /** The settings of this server. */
    public Context context() {
        return context;
    }

    /** The cluster that this server is, fixed or generated at its first start. */
    public UUID clusterId() {
        return assembly.clusterId();
    }

    /** Where clients of other processes reach it: host:port with the port that was bound; null where it serves IPC only. */
    public @Nullable String endpoint() {
        return assembly.endpoint();
    }

    /**
     * Where chunks of other processes may speak in datagrams, on the host of {@link #endpoint()}.
     *
     * @return the port that was bound; {@link Context#NO_DATAGRAMS} where there is none.
     */
    public int datagramPort() {
        return assembly.datagramPort();
    }

    /** Where metrics, health and readiness are served: as in {@code http://localhost:5707}; null: nowhere. */
    public @Nullable String adminUrl() {
        return host.adminUrl();
    }

    @Nullable
    TlsDoor tls() {
        return host.tls();
    }

    /** TCP port of the door for TLS; -1: it has none. */
    public int tlsPort() {
        final TlsDoor door = host.tls();
        return door == null ? -1 : door.port();
    }

    /** How long the log is: position of the newest entry, bytes; a moment old. */
    public long journalPosition() {
        return assembly.journalPosition();
    }

    /** Where clients of this machine find the media driver. */
    public String aeronDirectoryName() {
        return context.media().aeronDirectoryName();
    }

    /**
     * Whether the loop goes on. It ends by {@link #close()}, and by itself where serving on would be wrong.
     *
     * @return false once it has ended.
     */
    public boolean isRunning() {
        return assembly.isRunning();
    }

    /** Why the loop ended by itself: what went wrong, or null. */
    public @Nullable Throwable failure() {
        return assembly.failure();
    }

    /**
     * The duty cycle, to be invoked by one thread, with {@link Context#useAgentInvoker} only.
     *
     * @return the invoker; null where the server has its own thread.
     */
    public @Nullable AgentInvoker invoker() {
        return assembly.invoker();
    }

    /** Where it stood when it stopped: the summary; null before {@link #close()}. */
    public @Nullable ServerSummary summary() {
        return host.summary();
    }

    /**
     * Tells the clients, ends the sessions, and gives everything back: journal, directory, media driver. With an invoker, to be
     * called by the thread that invokes it.
     */
    @Override
    public void close() {
        assembly.close();
    }

    /** Settings of a server; concluded by {@link #launch}. */
    public static final class Context extends HostContext<Context> {
        /** Default of {@link #limits(Limits)}: as many extent managers as there may be, for one server has no others that would have to agree. */
        public static final Limits LIMITS_DEFAULT = Limits.defaults().withExtentManagers(Limits.MAX_EXTENT_MANAGERS);

        /** Value of {@link #datagramPort(int)}: chunks do not speak in datagrams. */
        public static final int NO_DATAGRAMS = -1;

        private @Nullable UUID clusterId;
        private int[] startAfresh = {};
        private boolean useAgentInvoker;
        private int datagramPort = NO_DATAGRAMS;
        private EpochClock epochClock = SystemEpochClock.INSTANCE;
        private NanoClock nanoClock = SystemNanoClock.INSTANCE;

        /** With the defaults, and no directory yet. */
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

        /**
         * Where the server listens for UDP, as {@link MediaContext#endpoint(String)}.
         *
         * @param value host:port; port 0 for any that is free; empty for IPC only.
         */
        public Context endpoint(final String value) {
            media().endpoint(value);
            return this;
        }

        /**
         * Port on which chunks may speak in plain datagrams, on the host of the endpoint: thousands of them cost a row each, and no streams.
         *
         * @param value port; 0: any that is free; {@link #NO_DATAGRAMS}: none.
         */
        public Context datagramPort(final int value) {
            requireNotConcluded();
            datagramPort = value;
            return this;
        }

        /** {@return port for datagrams of chunks; default: none} */
        public int datagramPort() {
            return datagramPort;
        }

        /**
         * The cluster. A directory of another cluster is refused; without one here the directory decides, and a new directory gets
         * a new cluster.
         *
         * @param value UUID, or null.
         */
        public Context clusterId(final @Nullable UUID value) {
            requireNotConcluded();
            clusterId = value;
            return this;
        }

        /**
         * The cluster exists, but its state is lost: this empty directory starts it afresh. No space is promised until each of
         * these extent managers has reported or was removed.
         *
         * @param extentManagers ids; none: the cluster is new, or the directory has its state.
         */
        public Context startAfresh(final int... extentManagers) {
            requireNotConcluded();
            startAfresh = extentManagers.clone();
            return this;
        }

        public int[] startAfresh() {
            return startAfresh;
        }

        /** {@return the cluster that is asked for, or null} */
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
         * Whether the caller runs the loop by {@link StandaloneServer#invoker()}, instead of a thread of the server.
         *
         * @param value true to invoke it yourself.
         */
        public Context useAgentInvoker(final boolean value) {
            requireNotConcluded();
            useAgentInvoker = value;
            return this;
        }

        /** {@return whether the caller runs the loop} */
        public boolean useAgentInvoker() {
            return useAgentInvoker;
        }

        /**
         * Time of log entries.
         *
         * @param value clock, milliseconds since 1970.
         */
        public Context epochClock(final EpochClock value) {
            requireNotConcluded();
            epochClock = value;
            return this;
        }

        /** {@return time of log entries} */
        public EpochClock epochClock() {
            return epochClock;
        }

        /**
         * Time of sessions and ticks.
         *
         * @param value clock, nanoseconds.
         */
        public Context nanoClock(final NanoClock value) {
            requireNotConcluded();
            nanoClock = value;
            return this;
        }

        /** {@return time of sessions and ticks} */
        public NanoClock nanoClock() {
            return nanoClock;
        }

        /**
         * Checks the settings; they may not be changed afterwards.
         *
         * @throws ServerException if they do not fit together, naming them.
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
            // Now, so that a wrong setting of the journal leaves the directory untouched.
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
