package io.stowage.server.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.stowage.server.http.HttpPipeline;
import java.util.concurrent.Executor;

/**
 * Sits in front of TLS, and decides what the end of a client's input means: HTTP still sends its response, any other connection is closed.
 * The end of the handshake, a request and the end of input can arrive together. So the decision waits for the handshake's tasks, which run
 * through this executor.
 */
final class HalfClose extends ChannelInboundHandlerAdapter implements Executor {
    private final Channel channel;
    private final Executor handshakes;
    private int runningTasks;
    private boolean isPending;

    HalfClose(final Channel channel, final Executor handshakes) {
        this.channel = channel;
        this.handshakes = handshakes;
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    /** On the listener's thread. A task queues its continuation there before it returns, so that runs before the decision. */
    @Override
    public void execute(final Runnable task) {
        handshakes.execute(() -> {
            try {
                task.run();
            } finally {
                if (!channel.eventLoop().isShuttingDown()) {
                    channel.eventLoop().execute(this::onTaskDone);
                }
            }
        });
        runningTasks++;
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            isPending = true;
            decide();
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    private void onTaskDone() {
        runningTasks--;
        decide();
    }

    private void decide() {
        final ChannelHandlerContext context = channel.pipeline().context(this);
        if (!isPending || runningTasks > 0 || context == null) {
            return;
        }
        isPending = false;
        if (HttpPipeline.isInstalled(channel)) {
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else {
            final var _ = context.close();
        }
    }
}
