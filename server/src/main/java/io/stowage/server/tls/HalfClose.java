package io.stowage.server.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.stowage.server.http.HttpPipeline;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Handles a client's half-close, ahead of the TLS handler: an HTTP connection still sends its response, and any other
 * is closed. The end of the handshake, a request and the end of input can arrive together, so the decision waits for
 * the handshake's tasks, which run through this executor.
 */
final class HalfClose extends ChannelInboundHandlerAdapter implements Executor {
    private final Channel channel;
    private final Executor handshakes;
    private final Consumer<Boolean> onQueued;
    private int runningTasks;
    private boolean isPending;

    HalfClose(final Caller caller, final Connections connections, final Executor handshakes) {
        this.onQueued = isQueued -> connections.onHandshakeStep(caller, isQueued, System.nanoTime());
        this.channel = caller.channel();
        this.handshakes = handshakes;
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    /**
     * Runs a TLS handshake task on the handshake thread. Called on the listener thread, where the task queues its
     * continuation before it returns, so the continuation runs before a half-close is handled.
     */
    @Override
    public void execute(final Runnable task) {
        handshakes.execute(() -> {
            try {
                if (channel.isOpen()) {
                    task.run();
                }
            } finally {
                if (!channel.eventLoop().isShuttingDown()) {
                    channel.eventLoop().execute(this::onTaskDone);
                }
            }
        });
        runningTasks++;
        onQueued.accept(true);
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
        onQueued.accept(runningTasks > 0);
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
