package io.stowage.sim.protocol;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.TickDecoder;
import io.stowage.engine.Engine;
import io.stowage.model.space.Settings;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an unresponsive extent manager's permits to run copies (slots) are freed after the session timeout plus
 * the copy deadline, not earlier and not much later (S4). Two simple clocks bound the engine's: one counts all elapsed
 * time, the other only the time between ticks without a pause.
 */
final class SlotExpiryCheck {
    private static final int FIRST_EM_TEMPLATE_ID = 50;
    private static final int LAST_EM_TEMPLATE_ID = 79;

    /**
     * Upper bound on each extent manager's unresponsive time: all time since its last accepted connect or heartbeat.
     */
    private final Map<Integer, Long> maxUnresponsiveMs = new HashMap<>();

    /**
     * Lower bound on each extent manager's unresponsive time: the time since the first tick after its last command,
     * excluding pauses.
     */
    private final Map<Integer, Long> minUnresponsiveMs = new HashMap<>();

    private Set<Integer> holders = Set.of();
    private long entryMs;
    private long tickMs;

    void before(final Engine engine, final byte[] frame) {
        holders = isTick(frame) ? holders(engine) : Set.of();
    }

    /**
     * Updates how long each extent manager has been unresponsive, after the log entry {@code frame}. For a tick, checks
     * that their permits to run copies expire neither early nor late, and returns those whose permits just expired.
     * Returns an empty set for other entries.
     */
    Set<Integer> after(
            final Engine engine,
            final Settings settings,
            final long nowMs,
            final byte[] frame,
            final byte @Nullable [] reply) {
        final long passedMs = Math.max(0, nowMs - entryMs);
        entryMs = nowMs;
        maxUnresponsiveMs.replaceAll((em, ms) -> ms + passedMs);
        if (isTick(frame)) {
            return onTick(engine, settings, nowMs);
        }
        if (reply != null
                && frame.length >= MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH) {
            onCommand(frame, reply);
        }
        return Set.of();
    }

    private void onCommand(final byte[] frame, final byte[] reply) {
        final int template = FrameFields.templateId(frame);
        final int em = (int) new CommandHeaderDecoder()
                .wrap(new UnsafeBuffer(frame), MessageHeaderDecoder.ENCODED_LENGTH)
                .sender();
        if (template >= FIRST_EM_TEMPLATE_ID && template <= LAST_EM_TEMPLATE_ID) {
            minUnresponsiveMs.remove(em);
        }
        if ((template == ConnectEmDecoder.TEMPLATE_ID || template == EmHeartbeatDecoder.TEMPLATE_ID)
                && FrameFields.isOk(reply)) {
            maxUnresponsiveMs.put(em, 0L);
        }
    }

    private Set<Integer> onTick(final Engine engine, final Settings settings, final long nowMs) {
        final long gapMs = nowMs - tickMs;
        final long activeMs = gapMs < 0 || gapMs > settings.value(ConfigKey.TICK_GAP_MS) ? 0 : gapMs;
        tickMs = nowMs;
        final long limitMs =
                settings.value(ConfigKey.EM_SESSION_TIMEOUT_MS) + settings.value(ConfigKey.COPY_DEADLINE_MS);
        final Set<Integer> expired = new TreeSet<>(holders);
        expired.removeAll(holders(engine));
        for (final int em : holders) {
            final long minMs = minUnresponsiveMs.compute(em, (id, ms) -> ms == null ? 0 : ms + activeMs);
            final long maxMs = maxUnresponsiveMs.getOrDefault(em, Long.MAX_VALUE);
            if (expired.contains(em) && maxMs <= limitMs) {
                throw new InvariantBroken(
                        "S4", "extent manager " + em + " lost its slots after " + maxMs + " of " + limitMs + " ms");
            }
            if (!expired.contains(em) && minMs > limitMs) {
                throw new InvariantBroken(
                        "S4", "extent manager " + em + " holds slots after " + minMs + " of " + limitMs + " ms");
            }
        }
        return expired;
    }

    private static boolean isTick(final byte[] frame) {
        return frame.length >= MessageHeaderDecoder.ENCODED_LENGTH
                && FrameFields.templateId(frame) == TickDecoder.TEMPLATE_ID;
    }

    private static Set<Integer> holders(final Engine engine) {
        final Set<Integer> found = new TreeSet<>();
        engine.visitRepositions((em, number, destination, sources) -> found.add(em));
        engine.visitQuotas((em, kind, chunk, bound, allowance) -> found.add(em));
        return found;
    }
}
