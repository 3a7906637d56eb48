package io.stowage.server.http;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An allow-list for the {@code Host} header, which protects against DNS rebinding. A malicious website can point its
 * own name at this machine to read these pages, but its requests still carry that name. IP addresses cannot be rebound,
 * so all are allowed.
 */
public final class HostNames {
    private static final Pattern HOST = Pattern.compile("(\\[[0-9a-f:.]+]|[^:,\\[\\]]+?)\\.?(:\\d{1,5})?");
    private static final Pattern ALWAYS = Pattern.compile("localhost|\\[.*]|\\d{1,3}(\\.\\d{1,3}){3}");

    private final Set<String> names;

    /** Allows the given names, in addition to {@code localhost} and IP addresses. Case and ports are ignored. */
    public HostNames(final Collection<String> names) {
        this.names = names.stream().map(HostNames::nameOf).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether the request has exactly one {@code Host}, and that is allowed. */
    public boolean allow(final Request request) {
        final String name = nameOf(request.header("host"));
        return !name.isEmpty() && (names.contains(name) || ALWAYS.matcher(name).matches());
    }

    private static String nameOf(final String host) {
        final Matcher parts = HOST.matcher(host.strip().toLowerCase(Locale.ROOT));
        return parts.matches() ? parts.group(1) : "";
    }
}
