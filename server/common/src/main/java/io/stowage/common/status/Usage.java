package io.stowage.common.status;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.common.text.Text;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The total capacity, allocated bytes and states of a group of chunks.
 *
 * @param capacityBytes the size of the CAPACITY tier.
 * @param performanceBytes the size of the PERFORMANCE tier.
 * @param states the number of chunks in each state; a chunk may be in several.
 */
public record Usage(
        int chunks,
        long capacityBytes,
        long capacityAllocated,
        long performanceBytes,
        long performanceAllocated,
        Map<String, Integer> states) {
    public static final Usage NONE = new Usage(0, 0, 0, 0, 0, Map.of());

    private static final String HEALTHY_STATE = Health.HEALTHY.name();

    public static Usage of(final ChunkRow chunk) {
        return new Usage(
                1,
                chunk.capacityBytes(),
                chunk.capacityAllocated(),
                chunk.performanceBytes(),
                chunk.performanceAllocated(),
                List.of(state(chunk).split(" ", -1)).stream().collect(Collectors.toMap(word -> word, word -> 1)));
    }

    public static <K> Map<K, Usage> by(final List<ChunkRow> chunks, final Function<ChunkRow, K> key) {
        return chunks.stream().collect(Collectors.toMap(key, Usage::of, Usage::plus));
    }

    /**
     * Formats a chunk's health, followed by any abnormal administrative state and isolation, as in
     * {@code DISCONNECTED REMOVING}.
     */
    public static String state(final ChunkRow chunk) {
        return chunk.health()
                + (chunk.adminState() == AdminState.IN_USE
                        ? ""
                        : ' ' + chunk.adminState().name())
                + (chunk.isolation() == Isolation.NONE
                        ? ""
                        : ' ' + chunk.isolation().name());
    }

    public Usage plus(final Usage other) {
        final Map<String, Integer> all = new TreeMap<>(states);
        other.states.forEach((state, count) -> all.merge(state, count, Integer::sum));
        return new Usage(
                chunks + other.chunks,
                capacityBytes + other.capacityBytes,
                capacityAllocated + other.capacityAllocated,
                performanceBytes + other.performanceBytes,
                performanceAllocated + other.performanceAllocated,
                all);
    }

    /** Adds the size and allocated bytes of both tiers to a JSON object. */
    public void addSpace(final Map<String, @Nullable Object> json) {
        json.put("capacityBytes", capacityBytes);
        json.put("capacityAllocated", capacityAllocated);
        json.put("performanceBytes", performanceBytes);
        json.put("performanceAllocated", performanceAllocated);
    }

    /**
     * Summarises the chunks' abnormal states, as in {@code 2 LOST, 1 REMOVING}. Returns {@code HEALTHY} if there are
     * none, and a dash if there are no chunks.
     */
    public String state() {
        final String abnormal = states.entrySet().stream()
                .filter(each -> !each.getKey().equals(HEALTHY_STATE))
                .map(each -> (each.getValue() == chunks ? "" : Text.count(each.getValue()) + ' ') + each.getKey())
                .collect(Collectors.joining(", "));
        return !abnormal.isEmpty() ? abnormal : chunks == 0 ? "-" : HEALTHY_STATE;
    }
}
