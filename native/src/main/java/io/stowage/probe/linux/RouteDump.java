package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;

/** Requests a dump of all network interfaces or all addresses from rtnetlink. It needs no privileges. */
final class RouteDump {
    /** The size of the receive buffer. The kernel puts at most 32 KiB into one dump datagram. */
    private static final int BUFFER_BYTES = 1 << 16;

    private static final int ATTEMPT_LIMIT = 3;

    // ssize_t send(int fd, const void *buffer, size_t length, int flags)
    private static final MethodHandle SEND =
            Libc.downcall("send", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    // ssize_t recv(int fd, void *buffer, size_t length, int flags)
    private static final MethodHandle RECV =
            Libc.downcall("recv", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));

    private RouteDump() {}

    /**
     * Returns the messages of a dump in the calling thread's network namespace.
     *
     * @param request {@link NetlinkLayout#RTM_GETLINK} or {@link NetlinkLayout#RTM_GETADDR}
     * @throws IOException if the call fails or the platform is not supported
     */
    static List<NetlinkMessage> of(final int request) throws IOException {
        for (int attempt = 1; ; attempt++) {
            final List<NetlinkMessage> messages = dumpOnce(request);
            // A dump may miss entries if interfaces change during it. Retry, but accept the last attempt if they keep
            // changing.
            if (attempt == ATTEMPT_LIMIT
                    || messages.stream().allMatch(message -> (message.flags() & NetlinkLayout.NLM_F_DUMP_INTR) == 0)) {
                return messages;
            }
        }
    }

    private static List<NetlinkMessage> dumpOnce(final int request) throws IOException {
        try (OpenFile socket = OpenFile.routeSocket();
                Arena arena = Arena.ofConfined()) {
            final MemorySegment callState = CallState.allocate(arena);
            final MemorySegment buffer = arena.allocate(BUFFER_BYTES, Long.BYTES);
            final int requestBytes = NetlinkLayout.HEADER_BYTES + LinkLayout.HEADER_BYTES;
            buffer.set(JAVA_INT, NetlinkLayout.NLMSG_LEN_OFFSET, requestBytes);
            buffer.set(JAVA_SHORT, NetlinkLayout.NLMSG_TYPE_OFFSET, (short) request);
            buffer.set(JAVA_SHORT, NetlinkLayout.NLMSG_FLAGS_OFFSET, (short) NetlinkLayout.NLM_F_REQUEST_DUMP);
            final long sent = (long) SEND.invokeExact(callState, socket.descriptor(), buffer, (long) requestBytes, 0);
            if (sent < 0) {
                throw new SystemCallException("ask netlink", CallState.errno(callState));
            }
            final List<NetlinkMessage> messages = new ArrayList<>();
            while (true) {
                final long received = (long) RECV.invokeExact(
                        callState, socket.descriptor(), buffer, (long) BUFFER_BYTES, NetlinkLayout.MSG_TRUNC);
                if (received < 0) {
                    throw new SystemCallException("read netlink", CallState.errno(callState));
                }
                if (received == 0 || received > BUFFER_BYTES) {
                    throw new IOException("read netlink: an answer of " + received + " bytes");
                }
                if (!add(buffer.asSlice(0, received).toArray(JAVA_BYTE), messages)) {
                    return messages;
                }
            }
        } catch (final Throwable e) {
            throw Libc.failure(e);
        }
    }

    /**
     * Adds a netlink datagram's messages to {@code messages}, up to any end-of-dump marker. Returns false if it had
     * that marker, and true if more datagrams follow.
     *
     * @throws IOException if the kernel reported an error or a length field is invalid
     */
    static boolean add(final byte[] datagram, final List<NetlinkMessage> messages) throws IOException {
        for (final NetlinkMessage message : NetlinkMessage.parse(datagram)) {
            if (message.type() == NetlinkLayout.NLMSG_DONE || message.type() == NetlinkLayout.NLMSG_ERROR) {
                final int error = message.body().capacity() < Integer.BYTES
                        ? 0
                        : message.body().getInt(0);
                if (error != 0) {
                    throw new SystemCallException("ask netlink", -error);
                }
                return false;
            }
            messages.add(message);
        }
        return true;
    }
}
