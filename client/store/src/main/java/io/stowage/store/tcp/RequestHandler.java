package io.stowage.store.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A daemon's end of one connection. Confined to its event loop, except for {@link #reply}. */
final class RequestHandler extends SimpleChannelInboundHandler<ByteBuf> {
    /** While its unanswered requests hold this much, the connection is not read. */
    private static final long MAX_OPEN_BYTES = 32 << 20;

    /** What a request counts for at least, which bounds their number. */
    private static final long MIN_REQUEST_BYTES = 16 << 10;

    private enum Caller {
        NOT_KNOWN,
        MANAGER,
        DAEMON
    }

    private final DiskWork disk;
    private Caller caller = Caller.NOT_KNOWN;
    private long openBytes;

    RequestHandler(final DiskWork disk) {
        this.disk = disk;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final ByteBuf frame) {
        final Channel channel = context.channel();
        final long number = frame.readLongLE();
        try {
            final SegmentRequest request = SegmentCodec.decodeRequest(frame.nioBuffer());
            if (request.operation() != Operation.READ && callerOf(channel) != Caller.MANAGER) {
                throw new IOException("a daemon's certificate may only read; an extent manager needs the role "
                        + Credentials.MANAGER);
            }
            final long length = request.operation() == Operation.CREATE ? 0 : request.length();
            final long bytes = Math.max(MIN_REQUEST_BYTES, length + request.data().length);
            count(channel, bytes);
            final var _ = disk.serve(request, bytes, channel::isActive)
                    .handle((reply, failure) -> reply(channel, number, encode(reply, failure), bytes));
        } catch (final IOException refusal) {
            count(channel, MIN_REQUEST_BYTES);
            reply(channel, number, SegmentCodec.encodeFailure(refusal), MIN_REQUEST_BYTES);
        }
    }

    private Caller callerOf(final Channel channel) throws IOException {
        if (caller == Caller.NOT_KNOWN) {
            final SslHandler tls = channel.pipeline().get(SslHandler.class);
            final boolean isManager = tls == null
                    || Credentials.hasRole(
                            (X509Certificate) tls.engine().getSession().getPeerCertificates()[0], Credentials.MANAGER);
            caller = isManager ? Caller.MANAGER : Caller.DAEMON;
        }
        return caller;
    }

    private static byte[] encode(final @Nullable SegmentReply reply, final @Nullable Throwable failure) {
        if (failure != null) {
            return SegmentCodec.encodeFailure(
                    failure instanceof CompletionException
                            ? Objects.requireNonNullElse(failure.getCause(), failure)
                            : failure);
        }
        try {
            return SegmentCodec.encode(Objects.requireNonNull(reply));
        } catch (final IOException | RuntimeException unusable) {
            return SegmentCodec.encodeFailure(unusable);
        }
    }

    /** A request counts until its reply has left, so a peer that does not read cannot fill the memory. */
    private Channel reply(final Channel channel, final long number, final byte[] message, final long bytes) {
        return channel.writeAndFlush(Frames.of(number, message))
                .addListener(_ -> count(channel, -bytes))
                .channel();
    }

    private void count(final Channel channel, final long bytes) {
        openBytes += bytes;
        channel.config().setAutoRead(openBytes < MAX_OPEN_BYTES);
    }

    /** The peer reports the failure of its requests, with the TLS alert if there is one. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing is left to do if that fails.
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable failure) {
        context.close();
    }
}
