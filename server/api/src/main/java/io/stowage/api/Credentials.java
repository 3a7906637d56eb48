package io.stowage.api;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.session.ClientClaim;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.Refusals;
import io.stowage.server.session.Secrets;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Authenticates HTTPS requests and determines their roles. Every request is checked, so revoking a secret takes effect
 * immediately.
 */
final class Credentials {
    /** The roles that may use this API, most privileged first. Cluster members do not use it. */
    private static final List<Role> ROLES =
            List.of(Role.OPERATOR, Role.EXTENT_MANAGER, Role.SERVICE_MANAGER, Role.CHUNK);

    /** Matches a bearer token: either the secret alone, or its whole line from the secrets file. */
    private static final Pattern BEARER = Pattern.compile("(?i)bearer +(?:[a-z_]+ *= *)?([0-9a-f]+)");

    /**
     * The placeholder client identity under which authentication attempts are logged, because a wrong secret identifies
     * no role.
     */
    private static final ClientClaim ANONYMOUS = new ClientClaim(Protocol.VERSION, 0, 0, Role.NULL_VAL, 0, 0);

    private static final String USAGE_HINT =
            "send 'Authorization: Bearer SECRET', with the secret exactly as in your role's secrets file";

    private final Supplier<Secrets> secrets;
    private final Refusals refusals;

    Credentials(final Supplier<Secrets> secrets, final Refusals refusals) {
        this.secrets = secrets;
        this.refusals = refusals;
    }

    /**
     * Returns the request's authenticated roles, most privileged first. A bearer secret takes precedence over
     * {@code certified}, the roles in the client's certificate. If the server has no secrets, loopback clients get
     * every role.
     *
     * @throws Refused if the request has no role, or comes from a web page.
     */
    List<Role> rolesOf(final HttpHeaders headers, final InetAddress address, final Set<Role> certified) {
        // Reject browsers: any web page could otherwise use the browser's loopback access or client certificate.
        if (headers.contains(HttpHeaderNames.ORIGIN)) {
            throw new Refused(
                    HttpResponseStatus.FORBIDDEN,
                    ResultCode.NOT_AUTHORISED,
                    "the request has an Origin header, and web pages may not use this API");
        }
        final Secrets known = secrets.get();
        final String authorization = headers.get(HttpHeaderNames.AUTHORIZATION);
        final List<Role> roles;
        if (known.isEmpty() && address.isLoopbackAddress()) {
            roles = ROLES;
        } else if (known.isEmpty() || authorization == null) {
            roles = ROLES.stream().filter(certified::contains).toList();
        } else {
            final byte[] secret = secretIn(authorization);
            roles = ROLES.stream()
                    .filter(role -> isSecretOf(role, secret, known))
                    .toList();
        }
        if (roles.isEmpty()) {
            throw refuse(address, known.isEmpty(), authorization != null);
        }
        refusals.note(ANONYMOUS, address.getHostAddress(), null);
        return roles;
    }

    private Refused refuse(final InetAddress address, final boolean hasNoSecrets, final boolean hasAuthorization) {
        final String why = hasNoSecrets
                ? "without secrets the server accepts only its own machine; run 'stowage init --add-secrets'"
                : (hasAuthorization ? "the server knows no such secret; " : "the request has no secret; ") + USAGE_HINT;
        final Reason reason = hasNoSecrets ? Reason.CREDENTIALS_NEEDED : Reason.CREDENTIALS_WRONG;
        refusals.note(ANONYMOUS, address.getHostAddress(), new Refusal(ResultCode.NOT_AUTHORISED, reason, why));
        return new Refused(HttpResponseStatus.UNAUTHORIZED, ResultCode.NOT_AUTHORISED, why)
                .with("www-authenticate", "Bearer");
    }

    /** Extracts the secret from an Authorization header; empty if the header has none. */
    private static byte[] secretIn(final String header) {
        final Matcher bearer = BEARER.matcher(header);
        return bearer.matches() && bearer.group(1).length() % 2 == 0
                ? HexFormat.of().parseHex(bearer.group(1))
                : new byte[0];
    }

    /** Returns whether the secret is valid for the role, using a constant-time comparison. */
    private static boolean isSecretOf(final Role role, final byte[] secret, final Secrets known) {
        return known.accepted(role, 0).stream().anyMatch(accepted -> MessageDigest.isEqual(secret, accepted));
    }
}
