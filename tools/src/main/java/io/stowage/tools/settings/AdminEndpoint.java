package io.stowage.tools.settings;

import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.config.Key;
import io.stowage.server.session.ResponseChannel;
import io.stowage.tools.cli.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads where the admin port is. */
public final class AdminEndpoint {
    private AdminEndpoint() {}

    /**
     * What the configuration says.
     *
     * @param endpoint at which clients reach the server; without a port of its own the admin port has the same number, which TCP has free where UDP has taken it.
     * @return null: there is none.
     */
    public static @Nullable AdminSettings of(final Settings settings, final String endpoint) {
        final String told = settings.string(Key.ADMIN_ENDPOINT).strip();
        if (told.isEmpty() || told.equalsIgnoreCase("none")) {
            return null;
        }
        final HostPort admin;
        try {
            admin = HostPort.parse(told, portOf(endpoint));
        } catch (final IllegalArgumentException e) {
            throw settings.bad(Key.ADMIN_ENDPOINT, "it " + e.getMessage() + "; write HOST, HOST:PORT, or none");
        }
        return new AdminSettings(admin.host(), admin.port(), Version.text())
                .withHostNames(List.of(settings.string(Key.ADMIN_HOST_NAMES).split(",", -1)));
    }

    /**
     * What the configuration of one machine means for another server. An address of the old machine becomes that server's host;
     * loopback stays loopback, and all addresses stay all.
     *
     * @param host         of that server.
     * @param isHostShared whether other members run there: then each takes the number of its own port.
     * @return a value of {@code admin.endpoint}.
     */
    public static String movedTo(final Settings settings, final String host, final boolean isHostShared) {
        final AdminSettings told = of(settings, ":0");
        if (told == null) {
            return "none";
        }
        final String moved = movedHost(told.host(), host);
        return told.port() == 0 || isHostShared ? moved : moved + ':' + told.port();
    }

    /** The address that a listener binds to on another server's host: all addresses stay all, and loopback stays loopback. */
    public static String movedHost(final String bound, final String host) {
        if (bound.matches("0\\.0\\.0\\.0|[0:]*:[0:]*")) {
            return HostPort.bracketed(bound);
        }
        return ResponseChannel.isLoopback(bound) && !ResponseChannel.isLoopback(host) ? "localhost" : host;
    }

    /** Any free one where the server's is no port: the server says what is wrong with its endpoint. */
    private static int portOf(final String endpoint) {
        final String own = endpoint.isEmpty() ? Key.SERVER_ENDPOINT.defaultText() : endpoint;
        try {
            return HostPort.parseLenient(own).port();
        } catch (final IllegalArgumentException noEndpoint) {
            return 0;
        }
    }
}
