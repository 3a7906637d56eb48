package io.stowage.server.session;

import java.util.stream.Stream;

/** A way into a host that needs no credential, or that lets others take over a session. */
public enum Exposure {
    NO_SECRETS(0, "the server has no secrets"),
    OPEN_ADMIN_LISTENER(1, "the console and metrics need no login (set admin.login = true)"),
    PLAIN_CLIENTS(2, "remote clients may connect without TLS (set session.remote-without-tls = false)"),
    PLAIN_MEMBERS(3, "the members' traffic can be forged (set cluster.encryption = required)");

    private final int code;
    private final String text;

    Exposure(final int code, final String text) {
        this.code = code;
        this.text = text;
    }

    /** Returns the number by which a health fault names it. */
    public int code() {
        return code;
    }

    /** Describes the exposure with a {@link #code}, and its remedy. */
    public static String describe(final long code) {
        return Stream.of(values())
                .filter(each -> each.code == code)
                .map(each -> each.text)
                .findFirst()
                .orElse("the server reports a risk that only a newer version of this command knows");
    }
}
