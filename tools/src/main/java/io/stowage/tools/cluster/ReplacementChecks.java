package io.stowage.tools.cluster;

import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.EncryptedEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The safety checks before a member is replaced: its host name resolves to this machine, and the old member is not
 * running.
 */
final class ReplacementChecks {
    private static final int TERM_LENGTH = 64 << 10;
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private ReplacementChecks() {}

    /** Throws unless the member's host name resolves to this machine and its ports are free. */
    static void requireLocal(final MemberEndpoints.Member member) {
        final InetSocketAddress address = new InetSocketAddress(member.host(), member.port());
        if (address.isUnresolved()) {
            throw new ToolException(
                    "the name " + member.host() + " of member " + member.id()
                            + " is not known here: point it to this machine, in DNS or in /etc/hosts of all members and clients");
        }
        if (!isOfThisMachine(address)) {
            throw new ToolException("the name " + member.host() + " of member " + member.id() + " resolves to "
                    + address.getAddress().getHostAddress()
                    + ", which is not this machine. Stop the old member ('systemctl stop stowage' there), point the name"
                    + " to this machine, in DNS or in /etc/hosts of all members and clients, and run this again; or, while"
                    + " a majority runs, move it: stowage cluster members --set " + member.id() + "=HOST");
        }
        for (int port = member.port(); port < member.port() + MemberEndpoints.PORTS; port++) {
            try (DatagramChannel channel = DatagramChannel.open()) {
                channel.bind(new InetSocketAddress(address.getAddress(), port));
            } catch (final BindException inUse) {
                throw new ToolException(
                        "port " + port + " of member " + member.id()
                                + " is in use on this machine: its old member runs here; stop it first",
                        inUse);
            } catch (final IOException e) {
                throw new ToolException("port " + port + " cannot be checked: " + e.getMessage(), e);
            }
        }
    }

    /** Throws if the member still responds on its previous host. */
    static void requireStopped(final MemberEndpoints.Member member, final String host) {
        final MemberEndpoints.Member old = new MemberEndpoints.Member(member.id(), host, member.port());
        final String localAddress = OwnAddress.onRouteTo(List.of(old));
        // A member that requires encryption answers the start of a handshake, whatever its secrets are.
        final MemberEncryption encryption =
                MemberEncryption.ofBackup(EncryptionMode.OPTIONAL, Secrets.NONE, new MemberEndpoints(List.of(old)));
        try (OwnDriver driver = OwnDriver.launch(context -> EncryptedEndpoints.install(
                context.sharedIdleStrategy(IdleStrategyKind.BACKOFF.create())
                        .publicationTermBufferLength(TERM_LENGTH)
                        .errorHandler(ignored -> {}),
                encryption))) {
            if (RecordedLog.isReachable(RecordedLog.remoteContext(
                            driver.aeronDirectoryName(), old.archive(), localAddress, ANSWER_TIMEOUT_NS))
                    || encryption.unansweredCount() > 0) {
                throw new ToolException("member " + member.id() + " still runs at " + old.ingress()
                        + ": stop it there ('systemctl stop stowage'), see that it stays stopped"
                        + " ('systemctl disable stowage'), and run this again");
            }
        }
    }

    private static boolean isOfThisMachine(final InetSocketAddress address) {
        try {
            return address.getAddress().isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address.getAddress()) != null;
        } catch (final SocketException e) {
            throw new ToolException("the addresses of this machine cannot be read: " + e.getMessage(), e);
        }
    }
}
