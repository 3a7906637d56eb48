package io.stowage.tools.settings;

import io.stowage.common.config.Settings;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.config.Key;
import io.stowage.server.session.ResponseChannel;
import io.stowage.tools.cli.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads where the admin port is. */
public final class AdminEndpoint {
    private static final int MAX_PORT = 65_535;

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
        final int colon = told.lastIndexOf(':');
        final boolean isBareIpv6 = !told.startsWith("[") && told.indexOf(':') != colon;
        final boolean hasPort = colon > told.lastIndexOf(']') && !isBareIpv6;
        final String host = (hasPort ? told.substring(0, colon) : told)
                .replace("[", "")
                .replace("]", "")
                .strip();
        final int port = hasPort ? port(told.substring(colon + 1)) : portOf(endpoint);
        if (host.isEmpty() || port < 0 || port > MAX_PORT) {
            throw settings.bad(Key.ADMIN_ENDPOINT, "write HOST, HOST:PORT, or none");
        }
        return new AdminSettings(host, port, Version.text())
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
        final String moved;
        if (told.host().matches("0\\.0\\.0\\.0|[0:]*:[0:]*")) {
            moved = told.host().contains(":") ? '[' + told.host() + ']' : told.host();
        } else if (ResponseChannel.isLoopback(told.host()) && !ResponseChannel.isLoopback(host)) {
            moved = "localhost";
        } else {
            moved = host;
        }
        return told.port() == 0 || isHostShared ? moved : moved + ':' + told.port();
    }

    /** Any free one where the server's is no port: the server says what is wrong with its endpoint. */
    private static int portOf(final String endpoint) {
        final String own = endpoint.isEmpty() ? Key.SERVER_ENDPOINT.defaultText() : endpoint;
        final int port = port(own.substring(own.lastIndexOf(':') + 1));
        return port > MAX_PORT ? 0 : Math.max(port, 0);
    }

    private static int port(final String text) {
        try {
            return Integer.parseInt(text.strip());
        } catch (final NumberFormatException notANumber) {
            return -1;
        }
    }
}
