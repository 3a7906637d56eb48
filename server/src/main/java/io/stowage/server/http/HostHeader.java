package io.stowage.server.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.NetUtil;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates the {@code Host} header (RFC 9112, 3.2) by the grammar of RFC 3986, 3.2.2. */
public final class HostHeader {
    private static final String NAME_CHARACTERS = "\\w.~!$&'()*+,;=\\-";
    private static final String NAME = "(?:[" + NAME_CHARACTERS + "]|%\\p{XDigit}{2})*+";
    private static final String IP_V6 = "\\[([\\p{XDigit}:.]+)(?:%[\\w.~%-]+)?]";
    private static final String IP_FUTURE = "\\[[vV]\\p{XDigit}+\\.[:" + NAME_CHARACTERS + "]+]";
    private static final Pattern HOST = Pattern.compile("(?:" + IP_V6 + '|' + IP_FUTURE + '|' + NAME + ")(?::\\d*)?");

    /** The decoder result of a request without a valid host. Its message quotes nothing from the request. */
    public static final class InvalidHostException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidHostException() {
            super(
                    "send exactly one Host header; a host is a name or an IP address, with an optional port",
                    null,
                    false,
                    false);
        }
    }

    private HostHeader() {}

    /** Returns whether the request has exactly one valid header, which HTTP/1.0 may omit. */
    static boolean isValidIn(final HttpRequest request) {
        final List<String> hosts = request.headers().getAll(HttpHeaderNames.HOST);
        return hosts.isEmpty()
                ? request.protocolVersion().equals(HttpVersion.HTTP_1_0)
                : hosts.size() == 1 && isValid(hosts.getFirst());
    }

    /** Returns whether an absolute target may have this authority. Unlike the header, it must name a host. */
    static boolean isValidAuthority(final String authority) {
        return !authority.isEmpty() && !authority.startsWith(":") && isValid(authority);
    }

    private static boolean isValid(final String host) {
        final Matcher parts = HOST.matcher(host);
        return parts.matches() && (parts.group(1) == null || NetUtil.isValidIpV6Address(parts.group(1)));
    }
}
