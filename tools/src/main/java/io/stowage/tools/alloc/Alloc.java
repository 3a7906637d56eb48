package io.stowage.tools.alloc;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.Allocation;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Funnel;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.space.ReserveRequest;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.state.Limits;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Table;
import io.stowage.tools.connect.ClientCommand;
import io.stowage.tools.connect.IdOrName;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code stowage alloc}: manually reserves space for new extents on behalf of an extent manager. */
@Command(
        name = "alloc",
        description = "Reserve space for new extents on behalf of an extent manager, and print their placement.",
        footer = {
            "",
            "A reservation lasts until it is released or a space report covers it. Extent manager 1000 never reports:",
            "release its space with 'stowage free', or all of it with 'stowage em remove 1000'."
        })
public final class Alloc extends ClientCommand {
    private static final int SEGMENTS_PER_REQUEST = 16_384;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long REPORTS_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);

    /** The maximum number of extents in the text output. */
    private static final int MAX_SHOWN = 10_000;

    @Mixin
    private Resiliency resiliency = new Resiliency();

    @Mixin
    private SpaceClassOptions spaceClass = new SpaceClassOptions();

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            description = "Number of extents, up to " + Locations.MAX_SEGMENTS + " segments in total. Default: 1.")
    private int count = 1;

    @Option(
            names = "--purpose",
            paramLabel = "PURPOSE",
            description = "NEW (default), SINK, ELEVATE or TEMPORARY; the last may use space that new data may not.")
    private String purpose = "NEW";

    @Option(
            names = "--pool",
            paramLabel = "POOL",
            description = "Storage pool, by name or id. Default: the default pool.")
    private IdOrName pool = IdOrName.NONE;

    @Option(
            names = "--prefer",
            paramLabel = "CHUNK",
            description = "Preferred chunk for the first segment, if its load allows.")
    private IdOrName prefer = IdOrName.NONE;

    @Option(names = "--exclude", split = ",", paramLabel = "CHUNK", description = "Chunks to exclude.")
    private List<IdOrName> exclude = List.of();

    @Option(
            names = "--existing",
            split = ",",
            paramLabel = "CHUNK",
            description = "Chunks that hold segments of the extent already.")
    private List<IdOrName> existing = List.of();

    @Option(names = "--partial", description = "Reserve as many extents as fit. Default: all or none.")
    private boolean partial;

    @Mixin
    private EmOptions em = new EmOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private int preferred;
    private List<Integer> excluded = List.of();
    private List<Integer> held = List.of();

    public Alloc() {}

    @Override
    protected void check() {
        if (count < 1) {
            throw new ParameterException(spec().commandLine(), "--count must be at least 1, not " + count);
        }
        final int segments = resiliency.scheme().segments();
        if ((long) count * segments > Locations.MAX_SEGMENTS) {
            throw new ParameterException(
                    spec().commandLine(),
                    "--count must be at most " + Locations.MAX_SEGMENTS / segments + ", not " + count
                            + ": a command reserves at most " + Locations.MAX_SEGMENTS + " segments");
        }
        checkList("--exclude", exclude, PlacementRequest.MAX_EXCLUDED);
        checkList("--existing", existing, Limits.MAX_SEGMENTS_PER_EXTENT);
        spaceClass.number();
        spaceClass.checkSize();
        purpose();
    }

    private void checkList(final String option, final List<IdOrName> chunks, final int most) {
        if (chunks.size() > most) {
            throw new ParameterException(
                    spec().commandLine(), option + " takes at most " + most + " chunks, not " + chunks.size());
        }
    }

    @Override
    protected int run(final BlockingOperator operator) {
        final int poolId = pool.pool(operator);
        preferred = prefer.chunk(operator);
        excluded = IdOrName.chunks(exclude, operator);
        held = IdOrName.chunks(existing, operator);
        final EmOptions.Sender sender = em.connect(operator);
        final Resiliency.Scheme scheme = resiliency.scheme();
        final int perRequest = Math.max(1, SEGMENTS_PER_REQUEST / scheme.segments());
        Reserved reserved = Reserved.nothing(sender, spaceClass);
        while (reserved.extents().size() < count) {
            final int requested =
                    Math.min(perRequest, count - reserved.extents().size());
            final Allocation allocation;
            try {
                allocation = operator.reserve(
                        request(scheme, poolId, requested), sender.em(), sender.incarnation(), sender.version());
                if (allocation.outcome().reason() == Reason.REPORTS_MISSING
                        && reserved.extents().isEmpty()
                        && new ManagerQueries(operator).emsThatOweReports().isEmpty()) {
                    awaitReportsAfterRestore(operator);
                    // Start over, because a space report may have advanced the version number that requests must carry.
                    return run(operator);
                }
                if (allocation.items().isEmpty()) {
                    allocation.outcome().orThrow();
                }
            } catch (final StowageException failed) {
                final boolean isUnknown = failed.result() == ResultCode.NULL_VAL;
                throw refused(operator, reserved, null, String.valueOf(failed.getMessage()), isUnknown ? requested : 0);
            }
            final AllocatedItem item = allocation.items().getFirst();
            reserved = reserved.append(item);
            if (item.result() != ResultCode.OK) {
                final RefusalText text = new RefusalText(
                        operator,
                        poolId,
                        spaceClass,
                        scheme,
                        purpose(),
                        count,
                        partial,
                        !exclude.isEmpty() || !existing.isEmpty());
                throw refused(
                        operator,
                        reserved,
                        item,
                        text.why(
                                allocation.outcome(),
                                item,
                                requested,
                                reserved.extents().size()),
                        0);
            }
        }
        show(reserved, ResultCode.OK, null);
        return ExitCode.OK;
    }

    /**
     * Prints a notice and blocks while a server restored from a backup waits for the extent managers' space reports.
     * Throws if they do not arrive, because the server itself waits for ever.
     */
    private void awaitReportsAfterRestore(final BlockingOperator operator) {
        terminal().error("the state was restored: waiting for the extent managers' reports");
        terminal().flush();
        final long startNs = System.nanoTime();
        while (isWaitingAfterRestore(operator)) {
            if (System.nanoTime() - startNs > REPORTS_TIMEOUT_NS) {
                throw new ToolException(
                        "reports are still missing, so nothing was reserved; 'stowage health' names them");
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new ToolException("interrupted; nothing was reserved");
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    private static boolean isWaitingAfterRestore(final BlockingOperator operator) {
        return new ClusterQueries(operator)
                .troubles().stream()
                        .anyMatch(row ->
                                row.kind() == TroubleKind.STATE_RESTORED && row.reason() == Reason.REPORTS_MISSING);
    }

    private ReserveRequest request(final Resiliency.Scheme scheme, final int poolId, final int extents) {
        final ReserveRequest request = new ReserveRequest()
                .item(spaceClass.number(), purpose(), extents)
                .segmentBytes(spaceClass.segmentBytes())
                .pool(poolId)
                .prefer(preferred)
                .partial(partial);
        if (scheme.replicas() > 0) {
            request.replicas(scheme.replicas());
        } else {
            request.erasureCode(scheme.data(), scheme.parity());
        }
        excluded.forEach(request::exclude);
        held.forEach(request::existing);
        return request;
    }

    /**
     * Cleans up after an incomplete allocation and returns the exception to throw. Extents already granted are kept and
     * printed with {@code --partial}, and released otherwise.
     *
     * @param item the server's refusal, or null if the whole request failed.
     * @param unknown the number of extents in a request that got no reply, and so may have been reserved.
     */
    private ToolException refused(
            final BlockingOperator operator,
            final Reserved granted,
            final @Nullable AllocatedItem item,
            final String why,
            final int unknown) {
        final ReleaseResult release = partial
                ? ReleaseResult.NOTHING
                : ReleaseResult.release(operator, granted.sender().incarnation(), granted.locations());
        final Reserved kept = granted.without(release.segments());
        if ((item != null && json) || !kept.extents().isEmpty()) {
            show(kept, item == null ? ResultCode.PARTIAL : item.result(), item == null ? null : item.funnel());
        }
        final int left = partial ? 0 : kept.extents().size();
        return new ToolException(
                new Shortfall(granted.sender(), count, granted.extents().size(), partial, release, left, unknown, why)
                        .text());
    }

    private void show(final Reserved reserved, final ResultCode result, final @Nullable Funnel funnel) {
        if (json) {
            terminal().line(Json.line(reserved.asJson(result, count, funnel)));
            return;
        }
        final List<List<Integer>> extents = reserved.extents();
        final int shown = Math.min(extents.size(), MAX_SHOWN);
        terminal()
                .line(Table.of(
                        IntStream.range(0, shown).boxed().toList(),
                        List.of(
                                Column.figure("EXTENT", index -> index + 1),
                                Column.word(
                                        "CHUNKS",
                                        index -> extents.get(index).stream()
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(", ")))),
                        terminal().hasColour()));
        if (shown < extents.size()) {
            terminal().line("... and " + Text.count(extents.size() - shown) + " more; --json lists all");
        }
        terminal()
                .line(Text.count(extents.size()) + (extents.size() == 1 ? " extent of " : " extents of ")
                        + resiliency.scheme().text()
                        + ", " + Text.bytes(reserved.segmentBytes()) + " each, " + reserved.provision() + ' '
                        + reserved.tier() + ": " + Text.bytes(reserved.bytes())
                        + " reserved for extent manager " + reserved.sender().em() + " under space version "
                        + reserved.sender().version());
    }

    private Purpose purpose() {
        return SpaceClassOptions.choose(
                spec(), "--purpose", purpose, List.of(Purpose.NEW, Purpose.SINK, Purpose.ELEVATE, Purpose.TEMPORARY));
    }
}
