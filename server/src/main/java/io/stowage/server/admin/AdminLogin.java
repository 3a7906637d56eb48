package io.stowage.server.admin;

import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import io.stowage.codecs.Role;
import io.stowage.server.http.Answer;
import io.stowage.server.http.Request;
import io.stowage.server.http.Route;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SessionContext;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Requires a secret for all pages of the admin listener except the probes. It is sent as a bearer token, or as the
 * password of HTTP Basic. A cookie would not do: browsers send it to every port of a host, also to another user's.
 */
public final class AdminLogin {
    private static final Set<String> PROBES = Set.of("/livez", "/readyz");

    /** The roles that may query. */
    private static final List<Role> ROLES =
            List.of(Role.READ_ONLY, Role.OPERATOR, Role.EXTENT_MANAGER, Role.SERVICE_MANAGER);

    private static final Pattern AUTHORIZATION = Pattern.compile("(?i)(basic|bearer) +(.*)");
    private static final Answer LOGIN_NEEDED = Answer.text(
                    HTTP_UNAUTHORIZED,
                    "send the secret in the file secrets.read-only, as a bearer token or as the password of any user name\n")
            .with("WWW-Authenticate", "Basic realm=\"Stowage\"");

    private AdminLogin() {}

    /** Returns the routes with the login in front of them. A host without secrets has no login. */
    public static Map<String, Route> before(final Map<String, Route> routes, final SessionContext sessions) {
        final Map<String, Route> guarded = new LinkedHashMap<>(routes);
        guarded.replaceAll((path, route) -> PROBES.contains(path)
                ? route
                : route.unless(request -> allows(request, sessions) ? null : LOGIN_NEEDED));
        return guarded;
    }

    /** Returns a listener's URL with the read-only login in it, or unchanged if there is no such secret. */
    public static String includedIn(final String url, final Secrets secrets) {
        final byte[] secret = secrets.of(Role.READ_ONLY);
        return secret == null
                ? url
                : url.replace("://", "://stowage:" + HexFormat.of().formatHex(secret) + '@');
    }

    private static boolean allows(final Request request, final SessionContext sessions) {
        if (sessions.secrets().isEmpty()) {
            return true;
        }
        final byte[] secret = secretIn(request.header("authorization"));
        final AccessControl access = sessions.access();
        for (final Role role : ROLES) {
            final ClientIdentity identity = access.identify(role, 0, known -> MessageDigest.isEqual(secret, known));
            if (identity != null && access.refusalOf(identity) == null) {
                return true;
            }
        }
        return false;
    }

    /** Returns the secret in an Authorization header, which may have its whole line of a secrets file; empty if there is none. */
    private static byte[] secretIn(final String header) {
        final Matcher parts = AUTHORIZATION.matcher(header);
        if (!parts.matches()) {
            return new byte[0];
        }
        try {
            final String text = parts.group(1).equalsIgnoreCase("basic")
                    ? new String(Base64.getDecoder().decode(parts.group(2)), StandardCharsets.UTF_8)
                    : parts.group(2);
            final int start = Math.max(text.indexOf(':'), text.lastIndexOf('=')) + 1;
            return HexFormat.of().parseHex(text.substring(start).strip());
        } catch (final IllegalArgumentException malformed) {
            return new byte[0];
        }
    }
}
