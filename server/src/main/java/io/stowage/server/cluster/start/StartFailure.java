package io.stowage.server.cluster.start;

import io.aeron.exceptions.AeronException;
import io.stowage.server.cluster.members.MemberAddresses;
import io.stowage.server.driver.UdpEndpoint;
import io.stowage.server.lifecycle.ServerException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates Aeron's startup errors into messages that say what to do. */
final class StartFailure {
    private static final Pattern UNRESOLVED = Pattern.compile("unresolved - endpoint=\\[?([^,\\s]+?)\\]?:\\d+");

    private StartFailure() {}

    static ServerException of(final int member, final AeronException failure) {
        final String message = messages(failure);
        final Matcher unresolved = UNRESOLVED.matcher(message);
        if (unresolved.find()) {
            return new ServerException(MemberAddresses.unresolved(member, unresolved.group(1)), failure);
        }
        if (UdpEndpoint.isInUse(failure)) {
            return new ServerException(
                    "member " + member
                            + " cannot start: one of its UDP ports is in use; stop what uses it (another member?), or"
                            + " choose other ports in cluster.members. A server or member also uses the port after its own"
                            + " for datagrams, unless its server.datagram-port is none",
                    failure);
        }
        return new ServerException(
                "Aeron aborted the start of member " + member + " (" + failure.getMessage()
                        + "): if it stalled for longer than media.liveness-timeout, start it again; otherwise check"
                        + " ports, host names and disk",
                failure);
    }

    private static String messages(final Throwable failure) {
        final StringBuilder messages = new StringBuilder();
        for (Throwable each = failure; each != null; each = each.getCause()) {
            messages.append(each.getMessage()).append('\n');
        }
        return messages.toString();
    }
}
