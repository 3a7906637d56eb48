package io.stowage.api;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.server.http.Answer;
import io.stowage.server.http.Request;
import io.stowage.server.http.RequestDecoder;
import io.stowage.server.http.Route;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.tls.Caller;
import io.stowage.server.tls.ListenerHost;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves this server's own metrics and console over HTTPS, to every role that may query. These pages change nothing, so they alone accept a browser's credentials. */
final class PageRequests {
    private static final Pattern BASIC = Pattern.compile("(?i)basic +([a-z0-9+/]+)=*");
    private static final String CHALLENGE = "Basic realm=\"Stowage\"";

    private final ListenerHost host;
    private final Credentials credentials;
    private final Map<String, RequestQuota> queues = new ConcurrentHashMap<>();

    PageRequests(final ListenerHost host, final Credentials credentials) {
        this.host = host;
        this.credentials = credentials;
    }

    /** Returns the request if it reads a page, or else null. Throws {@link Refused} if its target is too long for one. */
    @Nullable
    Request match(final HttpRequest request) {
        if (request.uri().startsWith("/v1")
                || !(request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD))) {
            return null;
        }
        if (request.uri().length() > RequestDecoder.LONG_LINE_BYTES) {
            throw Refused.malformed(
                    HttpResponseStatus.REQUEST_URI_TOO_LONG,
                    "the target of a page may have " + RequestDecoder.LONG_LINE_BYTES + " bytes");
        }
        final Request page = Request.ofTls(request.method().name(), request.uri(), request.headers());
        return page != null && host.pages().containsKey(page.path()) ? page : null;
    }

    /** Authenticates a request by its certificate, its bearer secret, or the password of HTTP Basic. Throws {@link Refused} on failure. */
    Credentials.Authenticated authenticate(final Request page, final Caller caller) {
        final boolean isLink =
                page.path().equals("/") && page.header("sec-fetch-dest").equals("document");
        if (page.header("sec-fetch-site").endsWith("-site") && !isLink) {
            throw forbidden("other sites may only link to the console");
        }
        final String authorization = page.header("authorization");
        try {
            // A browser always tries without a password first, which must not count as a wrong secret.
            if (authorization.isEmpty()
                    && caller.certificate().roles().isEmpty()
                    && !host.context().sessions().secrets().isEmpty()) {
                throw new Refused(
                        HttpResponseStatus.UNAUTHORIZED,
                        ResultCode.NOT_AUTHORISED,
                        "send a client certificate, or the read-only secret as a bearer token or as the password of any user name");
            }
            final HttpHeaders headers = new DefaultHttpHeaders();
            if (!authorization.isEmpty()) {
                headers.set(HttpHeaderNames.AUTHORIZATION, asBearer(authorization));
            }
            final Credentials.Authenticated sender =
                    credentials.authenticate(headers, caller.address(), caller.certificate());
            if (!sender.roles().equals(List.of(Role.CHUNK))) {
                return sender;
            }
        } catch (final Refused refused) {
            throw refused.with("www-authenticate", CHALLENGE);
        }
        throw forbidden("an agent may not read this page; use the read-only role's credentials");
    }

    /** Renders a page. It blocks, so must not run on the listener's thread. */
    ApiResponse answer(final AuthenticatedClient client, final Request page, final RequestQuota.Permit permit) {
        try {
            final Answer answer =
                    render(client, Objects.requireNonNull(host.pages().get(page.path())), page);
            final Map<String, String> headers = answer.headers(page.acceptsGzip()).stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, Map.Entry::getValue, (first, second) -> first + ", " + second));
            permit.hold(Long.parseLong(Objects.requireNonNull(headers.get("Content-Length"))));
            try (InputStream body = answer.body(page.acceptsGzip())) {
                return new ApiResponse(HttpResponseStatus.valueOf(answer.code()), headers, body.readAllBytes());
            }
        } catch (final Refused refused) {
            return refused.answer();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Answer render(final AuthenticatedClient client, final Route route, final Request page) {
        final Answer atOnce = route.atOnce().apply(page);
        if (atOnce != null) {
            return atOnce;
        }
        final RequestQuota.Permit turn = queues.computeIfAbsent(
                        page.path(), _ -> new RequestQuota(HttpsLimits.DEFAULT, route.maxWaiting()))
                .acquire(client);
        try {
            return route.page().apply(page);
        } finally {
            turn.release();
        }
    }

    /** Turns a password into a bearer token. Anything else is returned unchanged. */
    private static String asBearer(final String authorization) {
        final Matcher basic = BASIC.matcher(authorization);
        if (!basic.matches() || basic.group(1).length() % 4 == 1) {
            return authorization;
        }
        final String pair = new String(Base64.getDecoder().decode(basic.group(1)), StandardCharsets.UTF_8);
        final String password = pair.substring(pair.indexOf(':') + 1).strip();
        return password.matches("[\\w= ]+") ? "Bearer " + password : authorization;
    }

    private static Refused forbidden(final String why) {
        return new Refused(HttpResponseStatus.FORBIDDEN, ResultCode.NOT_AUTHORISED, why);
    }
}
