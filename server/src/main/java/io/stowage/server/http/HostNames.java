package io.stowage.server.http;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names by which a browser may ask. A page of the internet can point its own name at this machine (DNS rebinding), and then read what
 * is served here; its requests still carry that name as {@code Host}. An address cannot be pointed elsewhere, so each is taken.
 */
public final class HostNames {
    private static final Pattern HOST = Pattern.compile("(\\[[0-9a-f:.]+]|[^:,\\[\\]]+?)\\.?(:\\d{1,5})?");
    private static final Pattern ALWAYS = Pattern.compile("localhost|\\[.*]|\\d{1,3}(\\.\\d{1,3}){3}");

    private final Set<String> names;

    /** These besides {@code localhost} and addresses. Case and ports do not count. */
    public HostNames(final Collection<String> names) {
        this.names = names.stream().map(HostNames::nameOf).collect(Collectors.toUnmodifiableSet());
    }

    /** False also where it names no host, or several. */
    public boolean allow(final Request request) {
        final String name = nameOf(request.header("host"));
        return !name.isEmpty() && (names.contains(name) || ALWAYS.matcher(name).matches());
    }

    private static String nameOf(final String host) {
        final Matcher parts = HOST.matcher(host.strip().toLowerCase(Locale.ROOT));
        return parts.matches() ? parts.group(1) : "";
    }
}
