package io.stowage.bench.cluster;

import io.stowage.bench.fleet.Frames;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.frame.FrameHandler;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.Role;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Measures one session's downtime during leader changes. For a kill, that is the time until the first reply to a
 * command sent after it. Unanswered commands are resent. Single-threaded.
 */
final class Outages {
    static final long RESEND_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long SETTING_MS = 3_600_000;
    private static final int COMMANDS_BETWEEN = 200;
    private static final int FIRST_EVENT = 300;
    private static final int BUFFER_LENGTH = 4 << 10;

    private final BenchedCluster cluster;
    private final ClusterLink link;
    private final IdleStrategy idle;
    private final Frames frames = BenchClients.frames(Role.OPERATOR, 0);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
    private final ReplyHeaderDecoder reply = new ReplyHeaderDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FrameHandler handler = this::onFrame;
    private long answered;

    Outages(final BenchedCluster cluster, final ClusterLink link, final IdleStrategy idle) {
        this.cluster = cluster;
        this.link = link;
        this.idle = idle;
    }

    /**
     * Kills the leader repeatedly, and returns each downtime in nanoseconds. The killed member restarts and catches up
     * before the next kill.
     */
    long[] run(final int kills, final PrintStream progress) {
        final long[] outagesNs = new long[kills];
        for (int kill = 0; kill < kills; kill++) {
            sendAndAwait(COMMANDS_BETWEEN);
            awaitCaughtUp();
            final int leader = link.leaderMember();
            final long killedNs = System.nanoTime();
            cluster.kill(leader);
            sendAndAwait(1);
            outagesNs[kill] = System.nanoTime() - killedNs;
            progress.println("bench: killed member " + leader + ", " + TimeUnit.NANOSECONDS.toMillis(outagesNs[kill])
                    + " ms without service");
            cluster.restart(leader);
        }
        return outagesNs;
    }

    /**
     * Requests a planned leader change while sending commands, and returns the longest gap between replies in
     * nanoseconds.
     */
    long handOver(final PrintStream progress) {
        sendAndAwait(COMMANDS_BETWEEN);
        awaitCaughtUp();
        final int leader = link.leaderMember();
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        offer(frames.handOver(buffer, leader), deadlineNs);
        long longestNs = 0;
        while (link.leaderMember() == leader) {
            final long sentNs = System.nanoTime();
            if (sentNs - deadlineNs >= 0) {
                throw new BenchException("member " + leader + " did not hand over within two minutes");
            }
            sendAndAwait(1);
            longestNs = Math.max(longestNs, System.nanoTime() - sentNs);
        }
        progress.println("bench: hand-over by member " + leader + ", " + TimeUnit.NANOSECONDS.toMillis(longestNs)
                + " ms without service");
        return longestNs;
    }

    /**
     * Polls the session while the members catch up, because a restart on a busy machine may exceed the session timeout.
     */
    private void awaitCaughtUp() {
        final CompletableFuture<Void> caughtUp = CompletableFuture.runAsync(cluster::awaitCaughtUp);
        while (!caughtUp.isDone()) {
            idle.idle(link.poll(handler));
        }
        try {
            caughtUp.join();
        } catch (final CompletionException failed) {
            throw failed.getCause() instanceof BenchException known ? known : failed;
        }
    }

    /**
     * Sends {@code commands} commands one at a time, and resends each until it is answered. Throws if this takes over
     * two minutes in total.
     */
    private void sendAndAwait(final int commands) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        for (int i = 0; i < commands; i++) {
            // Late replies to earlier commands do not count.
            final long before = frames.correlationId();
            while (answered <= before) {
                offer(frames.configure(buffer, ConfigKey.CHUNK_SESSION_TIMEOUT_MS, SETTING_MS), deadlineNs);
                awaitAnswer(before);
            }
        }
    }

    private void offer(final int length, final long deadlineNs) {
        do {
            idle.idle(link.poll(handler));
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new BenchException("no leader answered within two minutes");
            }
        } while (link.offer(buffer, 0, length) <= 0);
    }

    private void awaitAnswer(final long before) {
        final long sentNs = System.nanoTime();
        while (answered <= before && System.nanoTime() - sentNs < RESEND_NS) {
            idle.idle(link.poll(handler));
        }
    }

    private boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        header.wrap(frame, offset);
        if (header.templateId() >= FIRST_EVENT) {
            return true;
        }
        reply.wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        answered = Math.max(answered, reply.correlationId());
        return true;
    }
}
