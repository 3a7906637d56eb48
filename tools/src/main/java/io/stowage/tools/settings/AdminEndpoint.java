package io.stowage.tools.settings;

import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.config.HostLiterals;
import io.stowage.server.config.Key;
import io.stowage.tools.cli.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the {@code admin.endpoint} setting, and adapts it to other hosts. */
public final class AdminEndpoint {
    private AdminEndpoint() {}

    /**
     * Returns the settings of the admin listener.
     *
     * @param endpoint the server's UDP endpoint. By default, the admin listener uses the TCP port with the same number.
     * @return null if the listener is disabled.
     */
    public static @Nullable AdminSettings of(final Settings settings, final String endpoint) {
        final String configured = settings.string(Key.ADMIN_ENDPOINT).strip();
        if (configured.isEmpty() || configured.equalsIgnoreCase("none")) {
            return null;
        }
        final HostPort admin;
        try {
            admin = HostPort.parse(configured, portOf(endpoint));
        } catch (final IllegalArgumentException e) {
            throw settings.invalidValue(
                    Key.ADMIN_ENDPOINT, "it " + e.getMessage() + "; write HOST, HOST:PORT, or none");
        }
        return new AdminSettings(admin.host(), admin.port(), Version.text())
                .withHostNames(List.of(settings.string(Key.ADMIN_HOST_NAMES).split(",", -1)));
    }

    /**
     * Adapts {@code admin.endpoint} for a server on another host. A specific address becomes the new host, while
     * loopback and wildcard addresses keep their meaning.
     *
     * @param host the new server's host.
     * @param isHostShared whether other members run on that host. The port is then omitted, so that each member uses
     *     its own default.
     * @return the new value of {@code admin.endpoint}.
     */
    public static String movedTo(final Settings settings, final String host, final boolean isHostShared) {
        final AdminSettings configured = of(settings, ":0");
        if (configured == null) {
            return "none";
        }
        final String moved = movedHost(configured.host(), host);
        return configured.port() == 0 || isHostShared ? moved : moved + ':' + configured.port();
    }

    /**
     * Returns the new bind address for a listener that was bound to {@code bound} and moves to {@code host}. A wildcard
     * address is kept. A loopback address becomes localhost, unless {@code host} is itself loopback. In all other cases
     * the result is {@code host}.
     */
    public static String movedHost(final String bound, final String host) {
        if (bound.matches("0\\.0\\.0\\.0|[0:]*:[0:]*")) {
            return HostPort.bracketed(bound);
        }
        return HostLiterals.isLoopback(bound) && !HostLiterals.isLoopback(host) ? "localhost" : host;
    }

    /**
     * Returns an endpoint's port: the default server port if it is empty, or 0 (any free port) if it is invalid. The
     * server reports that error itself.
     */
    private static int portOf(final String endpoint) {
        final String own = endpoint.isEmpty() ? Key.SERVER_ENDPOINT.defaultText() : endpoint;
        try {
            return HostPort.parseLenient(own).port();
        } catch (final IllegalArgumentException noEndpoint) {
            return 0;
        }
    }
}
