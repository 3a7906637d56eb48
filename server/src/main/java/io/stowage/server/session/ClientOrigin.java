package io.stowage.server.session;

import io.stowage.codecs.AuditClientEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionPrincipalEncoder;
import io.stowage.codecs.wire.IpAddresses;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/** A client's name and address for the audit trail. They are kept encoded, so that logging them does not allocate. */
public final class ClientOrigin {
    /** The encoded length: the name and then the address, each padded with zeros. */
    public static final int LENGTH = AuditClientEncoder.nameLength() + AuditClientEncoder.addressLength();

    public static final ClientOrigin UNKNOWN = new ClientOrigin("", "");

    private final byte[] name;
    private final byte[] address;

    /** Creates an origin. The name is empty for a client without a certificate. */
    public ClientOrigin(final String name, final String address) {
        this.name = Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), AuditClientEncoder.nameLength());
        this.address =
                Arrays.copyOf(canonical(address).getBytes(StandardCharsets.UTF_8), AuditClientEncoder.addressLength());
    }

    /** Returns the origin of a client of the TLS listener. */
    public static ClientOrigin ofTls(final AuthenticatedClient client) {
        return new ClientOrigin(client.identity().name(), client.address());
    }

    /** Returns this origin if it is known, or else that of an Aeron client, whose address is empty if it uses shared memory. */
    public ClientOrigin orAeron(final String source) {
        return equals(UNKNOWN) ? new ClientOrigin("", source.isEmpty() ? "ipc" : source) : this;
    }

    /** Returns an IP address as the audit trail spells it, and any other text unchanged. */
    public static String canonical(final String address) {
        final InetAddress literal = IpAddresses.literal(address);
        return literal == null ? address : literal.getHostAddress();
    }

    /** Returns whether the changes that a role makes or attempts are audited. */
    public static boolean isAudited(final Role role) {
        return role == Role.OPERATOR || role == Role.SERVICE_MANAGER || role == Role.READ_ONLY;
    }

    public static ClientOrigin read(final DirectBuffer buffer, final int offset) {
        final ClientOrigin origin = new ClientOrigin("", "");
        buffer.getBytes(offset, origin.name);
        buffer.getBytes(offset + origin.name.length, origin.address);
        return origin;
    }

    public void writeTo(final MutableDirectBuffer buffer, final int offset) {
        buffer.putBytes(offset, name);
        buffer.putBytes(offset + name.length, address);
    }

    public void writeTo(final AuditClientEncoder entry) {
        entry.putName(name, 0).putAddress(address, 0);
    }

    public void writeTo(final SessionPrincipalEncoder principal) {
        principal.putName(name, 0).putAddress(address, 0);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof ClientOrigin origin
                && Arrays.equals(name, origin.name)
                && Arrays.equals(address, origin.address);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(name) + Arrays.hashCode(address);
    }
}
