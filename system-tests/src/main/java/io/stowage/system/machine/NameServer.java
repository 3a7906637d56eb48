package io.stowage.system.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A minimal DNS server that can simulate outages. It is the only source of the members' addresses, for members and SDK
 * clients alike.
 */
public final class NameServer {
    /** How look-ups fail. */
    public enum Outage {
        SERVER_FAILURE,
        NO_SUCH_NAME,
        NO_ANSWER
    }

    private static final int HEADER_BYTES = 12;
    private static final int RESPONSE_FLAGS = 0x8580;
    private static final int SERVFAIL = 2;
    private static final int NXDOMAIN = 3;
    private static final short TYPE_A = 1;
    private static final short CLASS_IN = 1;
    private static final short POINTER_TO_QUESTION = (short) (0xC000 | HEADER_BYTES);

    private final Network network;
    private final List<Outage> outages = new CopyOnWriteArrayList<>();

    /** Starts the name server, and makes it the resolver of this mount namespace. */
    NameServer(final Path directory, final Network network) throws IOException {
        this.network = network;
        Shell.run("""
                cd "$1"
                echo "nameserver $2" >resolv.conf
                echo "127.0.0.1 localhost $(uname -n)" >hosts
                echo "hosts: files dns" >nsswitch.conf
                for file in resolv.conf hosts nsswitch.conf; do mount --bind $file /etc/$file; done
                """, directory, network.address(Network.CLIENTS));
        final DatagramSocket socket = new DatagramSocket(53, InetAddress.ofLiteral(network.address(Network.CLIENTS)));
        Thread.ofPlatform().daemon().name("name-server").start(() -> serve(socket));
    }

    public Repair fail(final Outage outage) {
        outages.add(outage);
        return () -> outages.remove(outage);
    }

    private void serve(final DatagramSocket socket) {
        try (socket) {
            while (true) {
                final DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                if (!outages.contains(Outage.NO_ANSWER)) {
                    packet.setLength(answer(ByteBuffer.wrap(packet.getData())));
                    socket.send(packet);
                }
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Rewrites the DNS query in place into its response, and returns the response's length in bytes. */
    private int answer(final ByteBuffer message) {
        final String name = readName(message.position(HEADER_BYTES));
        final int member =
                network.members().stream().map(Network::hostName).toList().indexOf(name);
        final short type = message.getShort();
        message.putShort(CLASS_IN);
        int error = 0;
        short answers = 0;
        if (outages.contains(Outage.SERVER_FAILURE)) {
            error = SERVFAIL;
        } else if (member < 0 || outages.contains(Outage.NO_SUCH_NAME)) {
            error = NXDOMAIN;
        } else if (type == TYPE_A) {
            final byte[] address =
                    InetAddress.ofLiteral(network.address(member)).getAddress();
            message.putShort(POINTER_TO_QUESTION).putShort(TYPE_A).putShort(CLASS_IN);
            message.putInt(0).putShort((short) address.length).put(address);
            answers = 1;
        }
        return message.putShort(2, (short) (RESPONSE_FLAGS | error))
                .putShort(6, answers)
                .putInt(8, 0)
                .position();
    }

    private static String readName(final ByteBuffer message) {
        final List<String> labels = new ArrayList<>();
        for (int length = message.get(); length > 0; length = message.get()) {
            final byte[] label = new byte[length];
            message.get(label);
            labels.add(new String(label, UTF_8));
        }
        return String.join(".", labels);
    }
}
