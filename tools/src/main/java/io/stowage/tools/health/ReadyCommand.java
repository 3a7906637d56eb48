package io.stowage.tools.health;

import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.config.Key;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code stowage ready}: reads {@code /readyz} of the local server, for health checks where no HTTP client is installed. */
@Command(
        name = "ready",
        description = {
            "Exit with 0 if the local server or member is ready, and otherwise with 1 and the reason.",
            "Reads /readyz from the configured admin listener. Suits a container's health check."
        })
public final class ReadyCommand implements Runnable {
    private static final int TIMEOUT_MS = 10_000;
    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Option(names = "--wait", paramLabel = "SECONDS", description = "Keep trying for this long. Default: try once.")
    private double waitSeconds;

    public ReadyCommand() {}

    @Override
    public void run() {
        if (!(waitSeconds >= 0)) {
            throw new ParameterException(spec.commandLine(), "--wait must be 0 or more seconds, not " + waitSeconds);
        }
        directory.requireExists();
        final long startNs = System.nanoTime();
        final long waitNs = (long) (waitSeconds * TimeUnit.SECONDS.toNanos(1));
        for (String reason = notReadyReason(); !reason.isEmpty(); reason = notReadyReason()) {
            if (System.nanoTime() - startNs >= waitNs || Thread.currentThread().isInterrupted()) {
                throw new ToolException("not ready: " + reason);
            }
            LockSupport.parkNanos(RETRY_INTERVAL_NS);
        }
        Invocation.of(spec).terminal().line("ready");
    }

    /** Returns an empty string if the server is ready. Reloads the settings, which {@code serve --config-dir} may just have linked. */
    private String notReadyReason() {
        final Settings settings =
                Settings.load(directory.configurationFile(), Invocation.of(spec).overrides());
        final AdminSettings admin = ServerSettings.admin(settings);
        if (admin == null || admin.port() == 0) {
            throw settings.invalidValue(Key.ADMIN_ENDPOINT, "this command needs an admin listener on a fixed port");
        }
        try {
            return query(admin);
        } catch (final IOException e) {
            return "no reply from the admin listener at " + new HostPort(admin.host(), admin.port()) + " ("
                    + e.getMessage() + ')';
        }
    }

    private static String query(final AdminSettings admin) throws IOException {
        final InetAddress bound = InetAddress.getByName(admin.host());
        final InetAddress address = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
        // Unlike HttpClient, this does not initialise TLS, which would be paid for at every check.
        final HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://" + new HostPort(address.getHostAddress(), admin.port()) + "/readyz")
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        try {
            final int status = connection.getResponseCode();
            if (status == HttpURLConnection.HTTP_OK) {
                return "";
            }
            final InputStream reason = connection.getErrorStream();
            return status == HttpURLConnection.HTTP_UNAVAILABLE && reason != null
                    ? "the server " + new String(reason.readAllBytes(), StandardCharsets.UTF_8).strip()
                    : connection.getURL() + " returned status " + status;
        } finally {
            connection.disconnect();
        }
    }
}
