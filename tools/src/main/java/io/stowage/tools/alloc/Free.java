package io.stowage.tools.alloc;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.ReservationRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.common.status.Rows;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.connect.ClientCommand;
import io.stowage.tools.connect.IdOrName;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code stowage free}: manually releases reserved space on behalf of an extent manager. */
@Command(
        name = "free",
        description = "Release reserved space on behalf of an extent manager, and print what remains.",
        footer = {
            "",
            "  stowage alloc --thick --count 10 --json > locations.json",
            "  stowage free --from locations.json",
            "  stowage free --thick --chunks 1,2,3        one segment on each of the chunks 1, 2 and 3"
        })
public final class Free extends ClientCommand {
    @Option(
            names = "--chunks",
            split = ",",
            paramLabel = "CHUNK",
            description = "Release one segment on each of these chunks; repeat a chunk to release more.")
    private List<IdOrName> chunks = List.of();

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Release everything in this output of 'stowage alloc --json'; - reads standard input.")
    private @Nullable String from;

    @Mixin
    private SpaceClassOptions spaceClass = new SpaceClassOptions();

    @Mixin
    private EmOptions em = new EmOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public Free() {}

    @Override
    protected void check() {
        if (chunks.isEmpty() == (from == null)) {
            throw new ParameterException(
                    spec().commandLine(), "specify either the chunks with --chunks or a file with --from");
        }
        spaceClass.number();
    }

    @Override
    protected int run(final BlockingOperator operator) {
        final Locations locations;
        if (from == null) {
            final EmOptions.Sender sender = em.require(operator);
            locations = new Locations(
                    sender.em(),
                    sender.version(),
                    spaceClass.tier(),
                    spaceClass.provision(),
                    spaceClass.priority(),
                    segmentBytes(operator),
                    IdOrName.chunks(chunks, operator));
        } else {
            locations = Locations.read(from, terminal().in());
        }
        final long incarnation = operator.ems().stream()
                .filter(row -> row.em() == locations.em())
                .findFirst()
                .orElseThrow(() ->
                        new ToolException("no extent manager " + locations.em() + "; 'stowage em list' shows all"))
                .incarnation();
        final ReleaseResult released = ReleaseResult.release(operator, incarnation, locations);
        if (!released.isComplete()) {
            throw new ToolException(released.failure()
                    + (released.segments() == 0
                            ? ""
                            : "; the first " + Text.count(released.segments()) + " of "
                                    + Text.count(locations.chunks().size()) + " segments were already released"));
        }
        show(operator, locations, released.position());
        return ExitCode.OK;
    }

    private void show(final BlockingOperator operator, final Locations released, final long position) {
        final List<ReservationRow> left = new ManagerQueries(operator).reservations(released.em());
        final long freedBytes = released.segmentBytes() * released.chunks().size();
        if (json) {
            terminal()
                    .line(Json.line(Json.object(
                            "result", "OK",
                            "em", released.em(),
                            "version", released.version(),
                            "segments", released.chunks().size(),
                            "freedBytes", freedBytes,
                            "position", position,
                            "left", left.stream().map(Rows::reservation).toList())));
            return;
        }
        final long leftBytes = left.stream().mapToLong(ReservationRow::bytes).sum();
        terminal()
                .line(Text.count(released.chunks().size())
                        + (released.chunks().size() == 1 ? " segment, " : " segments, ")
                        + Text.bytes(freedBytes) + ", released; " + Text.bytes(leftBytes)
                        + " remain reserved for extent manager " + released.em());
    }

    private long segmentBytes(final BlockingOperator operator) {
        if (spaceClass.segmentBytes() > 0) {
            return spaceClass.segmentBytes();
        }
        return operator.config().stream()
                .filter(row -> row.key() == ConfigKey.EXTENT_BYTES)
                .findFirst()
                .orElseThrow(
                        () -> new ToolException("the server does not report its extent size; specify --segment-size"))
                .value();
    }
}
