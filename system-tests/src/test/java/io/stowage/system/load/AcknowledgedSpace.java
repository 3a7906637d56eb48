package io.stowage.system.load;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.ReservationRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the reservations that a server has acknowledged and the requests still in flight, to verify its state after a
 * crash. A server applies a session's requests in order, so it must hold all acknowledged requests plus a possibly
 * empty prefix of the rest. In a cluster, each leader may have applied a prefix of the unanswered requests that were
 * sent to it.
 */
public final class AcknowledgedSpace {
    private final Map<Version, Long> bytesByVersion = new TreeMap<>();
    private final Map<Integer, Long> bytesByChunk = new TreeMap<>();
    private final Map<Long, SentRequest> inFlight = new LinkedHashMap<>();
    private final List<HeldGrant> held = new ArrayList<>();
    private int failovers;

    /** An extent manager's ID and a value of its space version, the counter under which it makes reservations. */
    public record Version(int em, long number) implements Comparable<Version> {
        @Override
        public int compareTo(final Version other) {
            return em != other.em ? Integer.compare(em, other.em) : Long.compare(number, other.number);
        }
    }

    /** A granted reservation, with the chunk ID of each segment. */
    public record HeldGrant(Version version, long segmentBytes, List<Integer> chunks) {
        long bytes() {
            return segmentBytes * chunks.size();
        }
    }

    /** A request to reserve space or, if {@code bytes} is negative, to free the reservation {@code freed}. */
    private record SentRequest(
            long id,
            int failovers,
            Version version,
            long bytes,
            long segmentBytes,
            @Nullable HeldGrant freed) {}

    void onReserveSent(final long correlationId, final Version version, final long segmentBytes, final int segments) {
        inFlight.put(
                correlationId,
                new SentRequest(correlationId, failovers, version, segmentBytes * segments, segmentBytes, null));
    }

    void onFreeSent(final long correlationId, final HeldGrant grant) {
        held.remove(grant);
        inFlight.put(
                correlationId,
                new SentRequest(
                        correlationId, failovers, grant.version(), -grant.bytes(), grant.segmentBytes(), grant));
    }

    void reserved(final long correlationId, final List<Integer> chunks) {
        final SentRequest request = removeInFlight(correlationId);
        final HeldGrant granted = new HeldGrant(request.version(), request.segmentBytes(), List.copyOf(chunks));
        if (granted.bytes() != request.bytes()) {
            throw new AssertionError("asked for " + request + ", got " + granted);
        }
        held.add(granted);
        apply(request);
        chunks.forEach(chunk -> bytesByChunk.merge(chunk, request.segmentBytes(), Long::sum));
    }

    void freed(final long correlationId) {
        apply(removeInFlight(correlationId));
    }

    /**
     * Marks later requests as sent to a new leader, so that {@link #reconcile} allows each leader to have applied its
     * own prefix of the unanswered requests.
     */
    void onFailover() {
        failovers++;
    }

    public int inFlight() {
        return inFlight.size();
    }

    public int reservationsInFlight() {
        return Math.toIntExact(inFlight.values().stream()
                .filter(request -> request.bytes() > 0)
                .count());
    }

    List<HeldGrant> held() {
        return held;
    }

    long bytes() {
        return sum(bytesByVersion);
    }

    /**
     * Asserts that the server's reservations for extent managers 1 to {@code ems} equal the acknowledged requests plus,
     * for each leader, a prefix of the unanswered ones. Then adopts that state and forgets the unanswered requests.
     * Returns how many of them were applied.
     */
    public int reconcile(final BlockingOperator operator, final int ems) {
        final Map<Version, Long> found = new TreeMap<>();
        for (int em = 1; em <= ems; em++) {
            for (final ReservationRow row : new ManagerQueries(operator).reservations(em)) {
                if (row.bytes() != 0) {
                    found.put(new Version(em, row.version()), row.bytes());
                }
            }
        }
        final List<SentRequest> rest = List.copyOf(inFlight.values());
        inFlight.clear();
        final List<List<SentRequest>> outcomes = possibleOutcomes(rest)
                .filter(outcome -> bytesAfter(outcome).equals(found))
                .toList();
        if (outcomes.isEmpty()) {
            throw new AssertionError("the server holds " + found + ", acknowledged are " + bytesByVersion
                    + ", and no prefix of the requests in flight explains it: " + rest);
        }
        // Several outcomes fit if requests cancel each other out.
        final List<SentRequest> possible =
                outcomes.stream().flatMap(List::stream).distinct().toList();
        final Map<Boolean, List<SentRequest>> isCertain = possible.stream()
                .collect(Collectors.partitioningBy(
                        request -> outcomes.stream().allMatch(each -> each.contains(request))));
        isCertain.getOrDefault(true, List.of()).forEach(this::apply);
        bytesByVersion.clear();
        bytesByVersion.putAll(found);
        compareChunks(operator, possible, isCertain.getOrDefault(false, List.of()));
        rest.stream()
                .filter(request -> !possible.contains(request))
                .map(SentRequest::freed)
                .filter(freed -> freed != null)
                .forEach(held::add);
        return outcomes.getFirst().size();
    }

    /**
     * Returns every selection of the unanswered {@code requests} that may have been applied: each combination of one
     * possibly empty prefix per leader that they were sent to.
     */
    private static Stream<List<SentRequest>> possibleOutcomes(final List<SentRequest> requests) {
        if (requests.isEmpty()) {
            return Stream.of(List.of());
        }
        final List<SentRequest> first = requests.stream()
                .takeWhile(request -> request.failovers() == requests.getFirst().failovers())
                .toList();
        return possibleOutcomes(requests.subList(first.size(), requests.size()))
                .flatMap(later -> IntStream.rangeClosed(0, first.size())
                        .mapToObj(length -> Stream.concat(first.stream().limit(length), later.stream())
                                .toList()));
    }

    private Map<Version, Long> bytesAfter(final List<SentRequest> applied) {
        final Map<Version, Long> bytes = new TreeMap<>(bytesByVersion);
        applied.forEach(request -> bytes.merge(request.version(), request.bytes(), Long::sum));
        bytes.values().removeIf(none -> none == 0);
        return bytes;
    }

    /**
     * Asserts that each chunk's reserved bytes on the server are within the possible range and add up to the expected
     * total, and then adopts them. An unanswered reservation may be on any chunks.
     *
     * @param done the unanswered requests that were or may have been applied.
     * @param uncertain those of them that may also not have been applied.
     */
    private void compareChunks(
            final BlockingOperator operator, final List<SentRequest> done, final List<SentRequest> uncertain) {
        long unknown = 0;
        for (final SentRequest request : done) {
            unknown += Math.max(0, request.bytes());
        }
        final Map<Integer, Long> least = new TreeMap<>(bytesByChunk);
        for (final SentRequest request : uncertain) {
            final HeldGrant freed = request.freed();
            if (freed != null) {
                freed.chunks().forEach(chunk -> least.merge(chunk, -freed.segmentBytes(), Long::sum));
            }
        }
        final Map<Integer, Long> found = new TreeMap<>();
        for (final SpaceRow row : operator.space()) {
            found.merge(row.chunk(), row.thickPending(), Long::sum);
        }
        for (final Map.Entry<Integer, Long> chunk : bytesByChunk.entrySet()) {
            final long reservedBytes = found.getOrDefault(chunk.getKey(), 0L);
            if (reservedBytes < least.getOrDefault(chunk.getKey(), 0L) || reservedBytes > chunk.getValue() + unknown) {
                throw new AssertionError(
                        "chunk " + chunk.getKey() + " has " + reservedBytes + " bytes reserved, acknowledged are "
                                + chunk.getValue() + ", and at most " + unknown + " were in flight");
            }
        }
        if (sum(found) != bytes()) {
            throw new AssertionError("the chunks have " + found + " reserved, the versions " + bytesByVersion);
        }
        bytesByChunk.clear();
        bytesByChunk.putAll(found);
    }

    private SentRequest removeInFlight(final long correlationId) {
        final SentRequest request = inFlight.remove(correlationId);
        if (request == null) {
            throw new AssertionError("a reply without a request: " + correlationId);
        }
        return request;
    }

    private void apply(final SentRequest request) {
        bytesByVersion.merge(request.version(), request.bytes(), Long::sum);
        bytesByVersion.values().removeIf(bytes -> bytes == 0);
        final HeldGrant freed = request.freed();
        if (freed != null) {
            freed.chunks().forEach(chunk -> bytesByChunk.merge(chunk, -freed.segmentBytes(), Long::sum));
        }
    }

    private static long sum(final Map<?, Long> bytes) {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }
}
