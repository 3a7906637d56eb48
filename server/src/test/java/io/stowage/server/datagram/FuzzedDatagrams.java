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
    private static final InetSocketAddress CHUNK = DatagramListenerFixture.address(1);
    private static final InetSocketAddress OTHER_ADDRESS = DatagramListenerFixture.address(2);

    private FuzzedDatagrams() {}

    /**
     * Delivers each datagram from the chunk's address and from another one. Throws if the listener throws, accepts an
     * unauthenticated datagram, sends an oversized reply, or ends the chunk's session.
     */
    public static void fuzzerTestOneInput(final byte[] input) {
        final DatagramListenerFixture listener = new DatagramListenerFixture();
        final DatagramSeal seal = listener.open(CHUNK, 0);
        int at = 0;
        while (at + Short.BYTES <= input.length) {
            final int length =
                    Math.min((input[at] & 0xFF) | (input[at + 1] & 0xFF) << Byte.SIZE, input.length - at - Short.BYTES);
            at += Short.BYTES;
            final byte[] datagram = Arrays.copyOfRange(input, at, at + Math.min(length, DatagramSeal.MAX_LENGTH));
            at += length;
            for (final InetSocketAddress from : new InetSocketAddress[] {OTHER_ADDRESS, CHUNK}) {
                listener.sent.clear();
                listener.receive(from, datagram, at);
                if (!listener.sent.isEmpty() && listener.sent.getLast().length > datagram.length) {
                    throw new AssertionError("an answer is longer than what was asked");
                }
            }
        }
        if (listener.drainForwarded() > 0 || listener.sessions.size() != 1) {
            throw new AssertionError("an unauthenticated client was admitted");
        }
        if (!listener.receive(
                CHUNK,
                DatagramListenerFixture.sealed(seal, listener.frames.keepAlive(DatagramListenerFixture.CHUNK)),
                at)) {
            throw new AssertionError("the chunk's session has ended");
        }
    }

    /**
     * Returns seed inputs for the fuzzer: a valid connect request, challenge response and keepalive, each prefixed with
     * its length.
     */
    public static List<byte[]> corpus() {
        final DatagramListenerFixture listener = new DatagramListenerFixture();
        final byte[] request = listener.connectRequest();
        listener.receive(OTHER_ADDRESS, request, 0);
        final byte[] proof = listener.proof(request);
        final byte[] sealed = DatagramListenerFixture.sealed(
                listener.open(CHUNK, 0), listener.frames.keepAlive(DatagramListenerFixture.CHUNK));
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
