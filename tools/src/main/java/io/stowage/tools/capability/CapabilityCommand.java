package io.stowage.tools.capability;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.SteeringStatus;
import io.stowage.common.text.Json;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Group;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.TableCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/**
 * {@code stowage capability}: shows the optional features that chunks and extent managers support, and controls when
 * they are enabled and so become mandatory.
 */
@Command(
        name = "capability",
        description = "Capabilities of chunks and extent managers: list, hold, release.",
        subcommands = {
            CapabilityCommand.ListCapabilities.class,
            CapabilityCommand.Hold.class,
            CapabilityCommand.Release.class
        })
public final class CapabilityCommand extends Group {
    public CapabilityCommand() {}

    /** The state of one capability of chunks or of extent managers. */
    private record Row(int number, String of, String state, int having, List<Integer> lacking) {
        private static final int MAX_LISTED = 8;

        private String lackingNames() {
            return lacking.stream().limit(MAX_LISTED).map(String::valueOf).collect(Collectors.joining(", "))
                    + (lacking.size() > MAX_LISTED ? " and " + (lacking.size() - MAX_LISTED) + " more" : "");
        }
    }

    /**
     * Lists every optional client feature (capability) that is enabled, held back by an operator, or supported by some
     * client.
     */
    @Command(
            name = "list",
            description = "List all capabilities: whether they are enabled or held, and who lacks them.")
    static final class ListCapabilities extends TableCommand {
        @Override
        protected Listing<?> listing(final BlockingQueries operator) {
            final SteeringStatus steering = new ClusterQueries(operator).steering();
            final List<Row> rows = new ArrayList<>();
            add(
                    rows,
                    "chunks",
                    operator.chunks().stream().collect(Collectors.toMap(ChunkRow::chunk, ChunkRow::capabilities)),
                    steering.capabilities(),
                    steering.heldCapabilities());
            add(
                    rows,
                    "extent managers",
                    new ManagerQueries(operator).emCapabilities(),
                    steering.emCapabilities(),
                    steering.heldEmCapabilities());
            return new Listing<>(
                    rows,
                    row -> Json.object(
                            "capability", row.number(),
                            "of", row.of(),
                            "state", row.state(),
                            "having", row.having(),
                            "lacking", row.lacking()),
                    List.of(
                            Column.figure("CAPABILITY", Row::number),
                            Column.word("OF", Row::of),
                            Column.word("STATE", Row::state),
                            Column.figure("HAVE IT", Row::having),
                            Column.word("LACK IT", Row::lackingNames)),
                    "no capabilities: no daemon has reported any");
        }

        private static void add(
                final List<Row> rows,
                final String of,
                final Map<Integer, Long> byId,
                final long enabled,
                final long held) {
            final long known = byId.values().stream().reduce(enabled | held, (a, b) -> a | b);
            for (int number = 0; number < Long.SIZE; number++) {
                final long bit = 1L << number;
                if ((known & bit) != 0) {
                    final List<Integer> lacking = byId.entrySet().stream()
                            .filter(each -> (each.getValue() & bit) == 0)
                            .map(Map.Entry::getKey)
                            .sorted()
                            .toList();
                    rows.add(new Row(
                            number,
                            of,
                            (enabled & bit) != 0 ? "ENABLED" : (held & bit) != 0 ? "HELD" : "WAITING",
                            byId.size() - lacking.size(),
                            lacking));
                }
            }
        }
    }

    /** The base of the commands that prevent or allow the enabling of an optional client feature (capability). */
    abstract static class Change extends ActionCommand {
        @Parameters(
                paramLabel = "CAPABILITY",
                converter = Bits.class,
                description = "Number, as 'capability list' shows it; or bits, as messages print them: 0x8.")
        private long bits;

        @Option(names = "--em", description = "A capability of extent managers, not of chunks.")
        private boolean ofExtentManagers;

        final int hold(final BlockingOperator operator, final boolean isHeld, final String done) {
            return printOutcome(
                    operator.command(() -> operator.client().holdCapability(bits, isHeld, ofExtentManagers)),
                    done,
                    "capabilities",
                    bits);
        }
    }

    /** Prevents an optional client feature (capability) from being enabled, even when all clients support it. */
    @Command(name = "hold", description = "Prevent a capability from being enabled, even when all clients support it.")
    static final class Hold extends Change {
        @Override
        protected int run(final BlockingOperator operator) {
            return hold(operator, true, "it is held back: clients must not use it before 'stowage capability release'");
        }
    }

    /** Undoes {@code hold}, so that an optional client feature (capability) is enabled once all clients support it. */
    @Command(name = "release", description = "Allow a capability to be enabled as soon as all clients support it.")
    static final class Release extends Change {
        @Override
        protected int run(final BlockingOperator operator) {
            return hold(
                    operator,
                    false,
                    "it is enabled as soon as all have it; from then on clients without it are refused");
        }
    }

    /** Parses a capability number from 0 to 63, or a hexadecimal mask, into a bit mask. */
    static final class Bits implements ITypeConverter<Long> {
        @Override
        public Long convert(final String text) {
            final String value = text.strip();
            try {
                if (value.startsWith("0x") || value.startsWith("0X")) {
                    return Long.parseUnsignedLong(value.substring(2), 16);
                }
                final int number = Integer.parseInt(value);
                if (number >= 0 && number < Long.SIZE) {
                    return 1L << number;
                }
            } catch (final NumberFormatException notANumber) {
                throw wrong(text);
            }
            throw wrong(text);
        }

        private static TypeConversionException wrong(final String text) {
            return new TypeConversionException(
                    "'" + text + "' is not a capability: give its number, 0 to 63, or bits as 0x8");
        }
    }
}
