package io.stowage.client.internal.aeron;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.stowage.client.StowageException;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/** The Aeron client of a session: the application's, or one that the SDK creates, replaces and closes. */
@SuppressWarnings("doclint:missing")
public final class SessionAeron implements AutoCloseable {
    private final SessionSettings settings;
    private @Nullable Aeron aeron;
    private @Nullable OwnedAeronClient ownedAeron;
    private @Nullable String directoryName;
    private boolean embedsDriver;
    private boolean hasLongCommands;
    private @Nullable OwnDriver driver;

    public SessionAeron(final SessionSettings settings) {
        this.settings = settings;
    }

    /** Sets a client that the application owns. */
    public void supply(final Aeron shared) {
        aeron = shared;
    }

    public Aeron client() {
        final Aeron found = aeron;
        if (found == null) {
            throw new IllegalStateException("the context is not concluded yet");
        }
        return found;
    }

    public boolean isOwned() {
        return ownedAeron != null;
    }

    public String directoryName() {
        return directoryName == null ? CommonContext.getAeronDirectoryName() : directoryName;
    }

    public void directoryName(final String directory) {
        directoryName = directory;
    }

    public void embedDriver(final boolean isWanted) {
        embedsDriver = isWanted;
    }

    /**
     * Makes an embedded media driver use Aeron's default term length, because commands may be too long for its smaller
     * one.
     */
    public void expectLongCommands() {
        hasLongCommands = true;
    }

    /** Creates an Aeron client, and any embedded driver, unless the application has supplied a client. */
    public void open(final Deadline deadline) {
        if (aeron != null) {
            return;
        }
        if (embedsDriver) {
            driver = launchDriver();
            directoryName = driver.aeronDirectoryName();
        }
        try {
            connectAeron(deadline);
        } catch (final RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /**
     * Replaces the Aeron client if it has closed. That happens when its media driver stops, for example in a restart of
     * the server that embeds the driver.
     *
     * @throws StowageException if no media driver is running, or the closed client was supplied by the application.
     */
    public void renew() {
        closeIfDriverReplaced();
        if (!isClosed()) {
            return;
        }
        if (ownedAeron == null) {
            throw new StowageException(closedText());
        }
        connectAeron(Deadline.after(settings, 0));
    }

    private void connectAeron(final Deadline deadline) {
        ownedAeron = OwnedAeronClient.connect(settings, directoryName, deadline);
        aeron = ownedAeron.aeron();
    }

    /** Closes the SDK's own Aeron client if its external media driver has restarted. Accesses the file system. */
    public void closeIfDriverReplaced() {
        if (ownedAeron != null && driver == null) {
            ownedAeron.closeIfDriverReplaced();
        }
    }

    public boolean isClosed() {
        return aeron != null && aeron.isClosed();
    }

    /** Returns why the Aeron client is closed, with the remedy if the SDK cannot replace it. */
    public String closedText() {
        return ownedAeron != null
                ? ownedAeron.closedText()
                : "the Aeron client supplied by the application (SessionContext.aeron) is closed, and the SDK"
                        + " replaces only clients that it created; close this client, and reconnect with an open Aeron";
    }

    /** Runs the Aeron client's conductor once if the client is in invoker mode, and returns the amount of work done. */
    public int poll() {
        final Aeron found = aeron;
        final AgentInvoker invoker = found == null ? null : found.conductorAgentInvoker();
        return invoker == null ? 0 : invoker.invoke();
    }

    /**
     * Returns the configured response stream id, or else one that no other client of the same media driver uses. Over
     * IPC, all clients share one channel.
     */
    public int nextResponseStreamId() {
        return settings.responseStreamId() != 0
                ? settings.responseStreamId()
                : 0x4000_0000 | ((int) client().nextCorrelationId() & 0x3FFF_FFFF);
    }

    /** Closes the Aeron client and the media driver, if the SDK created them. Idempotent. */
    @Override
    public void close() {
        CloseHelper.closeAll(settings.errorHandler(), ownedAeron != null ? aeron : null, driver);
    }

    /**
     * Starts the embedded driver. It uses the directory in Aeron's system property if that is set, and
     * Aeron's default term length if the client sends long commands.
     */
    private OwnDriver launchDriver() {
        return OwnDriver.launch(context -> {
            context.errorHandler(settings.errorHandler());
            if (hasLongCommands) {
                context.publicationTermBufferLength(Configuration.termBufferLength());
            }
            if (!CommonContext.getAeronDirectoryName().equals(CommonContext.AERON_DIR_PROP_DEFAULT)) {
                context.aeronDirectoryName(CommonContext.getAeronDirectoryName());
            }
        });
    }
}
