package io.stowage.server.datagram;

import io.stowage.codecs.wire.DatagramSeal;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A Jazzer target that sends arbitrary datagrams to the listener while a chunk has a session. No unauthenticated
 * datagram may reach the server loop, or open or close a session, and no reply may be larger than its request. The
 * input is a sequence of datagrams, each prefixed with its length in two little-endian bytes.
 */
public final class FuzzedDatagrams {
    private static final InetSocketAddress CHUNK = DoorFixture.address(1);
    private static final InetSocketAddress STRANGER = DoorFixture.address(2);

    private FuzzedDatagrams() {}

    /**
     * Delivers each datagram from the chunk's address and from another one. Throws if the listener throws, accepts an
     * unauthenticated datagram, sends an oversized reply, or ends the chunk's session.
     */
    public static void fuzzerTestOneInput(final byte[] input) {
        final DoorFixture door = new DoorFixture();
        final DatagramSeal seal = door.open(CHUNK, 0);
        int at = 0;
        while (at + Short.BYTES <= input.length) {
            final int length =
                    Math.min((input[at] & 0xFF) | (input[at + 1] & 0xFF) << Byte.SIZE, input.length - at - Short.BYTES);
            at += Short.BYTES;
            final byte[] datagram = Arrays.copyOfRange(input, at, at + Math.min(length, DatagramSeal.MAX_LENGTH));
            at += length;
            for (final InetSocketAddress from : new InetSocketAddress[] {STRANGER, CHUNK}) {
                door.sent.clear();
                door.hears(from, datagram, at);
                if (!door.sent.isEmpty() && door.sent.getLast().length > datagram.length) {
                    throw new AssertionError("an answer is longer than what was asked");
                }
            }
        }
        if (door.passed() > 0 || door.sessions.size() != 1) {
            throw new AssertionError("somebody got in without a seal");
        }
        if (!door.hears(CHUNK, DoorFixture.sealed(seal, door.frames.keepAlive(DoorFixture.CHUNK)), at)) {
            throw new AssertionError("the chunk's session has ended");
        }
    }

    /** Returns well-formed protocol datagrams in this target's input format. */
    public static List<byte[]> corpus() {
        final DoorFixture door = new DoorFixture();
        final byte[] request = door.connectRequest();
        door.hears(STRANGER, request, 0);
        final byte[] proof = door.proof(request);
        final byte[] sealed = DoorFixture.sealed(door.open(CHUNK, 0), door.frames.keepAlive(DoorFixture.CHUNK));
        final List<byte[]> inputs = new ArrayList<>();
        for (final byte[] datagram : List.of(request, proof, sealed)) {
            final byte[] input = new byte[Short.BYTES + datagram.length];
            input[0] = (byte) datagram.length;
            input[1] = (byte) (datagram.length >>> Byte.SIZE);
            System.arraycopy(datagram, 0, input, Short.BYTES, datagram.length);
            inputs.add(input);
        }
        return inputs;
    }
}
