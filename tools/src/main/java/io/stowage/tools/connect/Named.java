package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.text.Quantity;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.OptionalInt;
import picocli.CommandLine.TypeConversionException;

/**
 * A chunk, a node or a pool as a person named it. An id is taken as it is, and a name is looked up once a server is there to be asked.
 *
 * @param text as it was written.
 * @param id   if it is one.
 */
public record Named(String text, OptionalInt id) {
    /** Of a parameter that was not given. */
    public static final Named NONE = new Named("", OptionalInt.of(0));

    /** Reads a name. */
    public static Named read(final String written) {
        final String text = written.strip();
        if (text.matches("[0-9]+([;|/\\s]+[0-9]+)+")) {
            throw new TypeConversionException(
                    "'" + text + "' cannot be used: it is not a whole number; write several with commas, like 1,2");
        }
        if (text.isEmpty()) {
            throw new TypeConversionException("a name is missing");
        }
        try {
            return new Named(text, OptionalInt.of(Math.toIntExact(Quantity.COUNT.read(text))));
        } catch (final IllegalArgumentException name) {
            return new Named(text, OptionalInt.empty());
        } catch (final ArithmeticException tooLarge) {
            throw new TypeConversionException("'" + text + "' is too large");
        }
    }

    /** Finds a chunk. */
    public int chunk(final BlockingOperator operator) {
        return id.orElseGet(() -> FleetSearch.chunk(Fleet.of(operator), text).chunk());
    }

    /** Finds chunks. */
    public static List<Integer> chunks(final List<Named> named, final BlockingOperator operator) {
        if (named.stream().allMatch(each -> each.id.isPresent())) {
            return named.stream().map(each -> each.id.orElseThrow()).toList();
        }
        final Fleet fleet = Fleet.of(operator);
        return named.stream()
                .map(each -> each.id.orElseGet(
                        () -> FleetSearch.chunk(fleet, each.text).chunk()))
                .toList();
    }

    /** Finds a node; its id. */
    public int node(final BlockingOperator operator) {
        return id.orElseGet(() -> FleetSearch.node(new Fleet(List.of(), operator.nodes(), List.of()), text)
                .node());
    }

    /** Finds a pool. */
    public int pool(final BlockingOperator operator) {
        // A pool may be called 2024.
        return text.isEmpty()
                ? 0
                : FleetSearch.pool(new Fleet(List.of(), List.of(), operator.pools()), text)
                        .pool();
    }

    /** As in {@code 7} or {@code 7 (n3:10201)}: a question should name what the answer is about. */
    public String with(final int found) {
        return id.isPresent() ? Integer.toString(found) : found + " (" + text + ')';
    }

    /** The rows of chunks that must exist, each once. */
    public static List<ChunkRow> rows(final Fleet fleet, final List<Named> named) {
        return named.stream()
                .map(each -> each.id.isPresent()
                        ? FleetSearch.chunk(fleet, each.id.orElseThrow())
                        : FleetSearch.chunk(fleet, each.text))
                .distinct()
                .toList();
    }
}
