package io.stowage.store.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.timeout.IdleStateEvent;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One connection to a daemon, with its unanswered requests. Confined to its event loop. */
final class Connection extends SimpleChannelInboundHandler<ByteBuf> {
    private record Unsent(SegmentRequest request, CompletableFuture<SegmentReply> reply) {}

    private record Sent(
            CompletableFuture<SegmentReply> reply, SegmentRequest.Operation operation, long repliesBefore) {}

    private final String address;
    private final Executor loop;

    /** They wait here and not in Netty, so that a request that is given up releases its data. */
    private final SequencedMap<Long, Unsent> unsent = new LinkedHashMap<>();

    private final Map<Long, Sent> sent = new HashMap<>();
    private @Nullable Channel channel;
    private @Nullable IOException closeCause;
    private long requests;
    private long replies;

    Connection(final String address, final Executor loop) {
        this.address = address;
        this.loop = loop;
    }

    boolean isClosed() {
        return closeCause != null;
    }

    void send(final SegmentRequest request, final CompletableFuture<SegmentReply> reply) {
        if (closeCause != null) {
            reply.completeExceptionally(closeCause);
            return;
        }
        final long number = ++requests;
        unsent.put(number, new Unsent(request, reply));
        final CompletableFuture<?> _ = reply.exceptionallyAsync(_ -> onGivenUp(number), loop);
        writeUnsent();
    }

    /** A connection that has been silent for a request's whole timeout may be broken, which TCP takes minutes to notice. */
    private @Nullable SegmentReply onGivenUp(final long number) {
        unsent.remove(number);
        final Sent call = sent.remove(number);
        // A copy may have waited for its source. Closing would fail the writes that are on their way.
        if (call != null && call.repliesBefore == replies && call.operation != SegmentRequest.Operation.COPY) {
            close(new IOException("it has stopped replying"));
        }
        return null;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The void promise passes a failure to exceptionCaught.
    private void writeUnsent() {
        final Channel open = channel;
        while (open != null && open.isWritable() && !unsent.isEmpty()) {
            final Map.Entry<Long, Unsent> next = Objects.requireNonNull(unsent.pollFirstEntry());
            final Unsent call = next.getValue();
            try {
                final byte[] message = SegmentCodec.encode(call.request);
                sent.put(next.getKey(), new Sent(call.reply, call.request.operation(), replies));
                open.writeAndFlush(Frames.of(next.getKey(), message), open.voidPromise());
            } catch (final IOException tooLong) {
                call.reply.completeExceptionally(tooLong);
            }
        }
    }

    @Override
    public void channelActive(final ChannelHandlerContext context) {
        channel = context.channel();
        writeUnsent();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        // Not from within a write, which would write again.
        loop.execute(this::writeUnsent);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final ByteBuf frame) {
        replies++;
        final Sent call = sent.remove(frame.readLongLE());
        if (call != null) {
            try {
                call.reply.complete(SegmentCodec.decodeReply(frame.nioBuffer()));
            } catch (final IOException failure) {
                call.reply.completeExceptionally(failure);
            }
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof IdleStateEvent && sent.isEmpty() && unsent.isEmpty()) {
            close(new IOException("it was idle"));
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable failure) {
        close(failure instanceof DecoderException ? Objects.requireNonNullElse(failure.getCause(), failure) : failure);
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        close(new IOException("it was closed; has the daemon stopped, or is only one side insecure?"));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The requests fail in any case.
    void close(final Throwable cause) {
        if (closeCause != null) {
            return;
        }
        final String advice =
                cause instanceof SSLException ? "; both sides need a valid certificate of the same cluster" : "";
        final IOException failure = new IOException(
                "the connection to " + address + " has failed: "
                        + Objects.requireNonNullElseGet(cause.getMessage(), cause::toString) + advice,
                cause);
        closeCause = failure;
        final List<CompletableFuture<SegmentReply>> open = new ArrayList<>();
        unsent.values().forEach(call -> open.add(call.reply));
        sent.values().forEach(call -> open.add(call.reply));
        unsent.clear();
        sent.clear();
        if (channel != null) {
            channel.close();
        }
        open.forEach(reply -> reply.completeExceptionally(failure));
    }
}
