package io.stowage.console;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.AuditRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.common.config.AuditText;
import io.stowage.common.text.Text;
import io.stowage.server.events.EventHistory;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the newest chunk state changes and operator commands, from what a server keeps in memory: its event history
 * and its audit trail. It never reads the journal. Not thread-safe.
 */
final class RecentEvents {
    private static final int MAX_LINES = 30;
    private static final int MAX_COMMANDS = 1_000;

    /** Similar events that follow each other within this time share a line. */
    private static final long BURST_GAP_MS = 5_000;

    /** The newest successful commands. They are kept, so that each refresh queries only the new ones. */
    private final Deque<AuditRow> commands = new ArrayDeque<>();

    private long auditedPosition;

    /** One event, or a burst of similar ones. The time and position are those of the last. */
    public record Line(long timeMs, long position, Level level, String text) {}

    private record ChunkChange(EventHistory.Cursor cause, int chunk, Level level, String state) {}

    /** Returns the newest lines, newest first. {@code history} is null if the server keeps no events. */
    List<Line> read(final BlockingQueries state, final @Nullable EventHistory history, final Fleet fleet) {
        new ClusterQueries(state)
                .audit(auditedPosition)
                .ifPresent(trail -> trail.rows().forEach(this::remember));
        final List<ChunkChange> changes = history == null
                ? List.of()
                : history.ofType(ChunkStateChangedDecoder.TEMPLATE_ID).stream()
                        .map(RecentEvents::decode)
                        .toList();
        return Stream.concat(
                        bursts(
                                        changes,
                                        ChunkChange::state,
                                        change -> change.cause().timeMs())
                                .stream()
                                .map(burst -> chunkLine(burst, fleet)),
                        bursts(commands, RecentEvents::burstKey, AuditRow::timeMs).stream()
                                .map(RecentEvents::commandLine))
                .sorted(Comparator.comparingLong(Line::position).reversed())
                .limit(MAX_LINES)
                .toList();
    }

    private void remember(final AuditRow row) {
        auditedPosition = row.position();
        if (!row.isRefused()) {
            commands.addLast(row);
        }
        if (commands.size() > MAX_COMMANDS) {
            commands.removeFirst();
        }
    }

    /** Each changed setting gets its own line, because one of them may be the cause of a problem. */
    private static String burstKey(final AuditRow row) {
        final boolean isSetting =
                Set.of("SetConfig", "SetPoolConfig", "ResetPoolConfig").contains(row.command());
        return row.role() + " " + row.command() + (isSetting ? row.position() : "");
    }

    private static <T> List<List<T>> bursts(
            final Collection<T> events, final Function<T, String> key, final ToLongFunction<T> timeMs) {
        final List<List<T>> bursts = new ArrayList<>();
        final Map<String, List<T>> latest = new HashMap<>();
        for (final T event : events) {
            List<T> burst = latest.get(key.apply(event));
            if (burst == null || timeMs.applyAsLong(event) - timeMs.applyAsLong(burst.getLast()) > BURST_GAP_MS) {
                burst = new ArrayList<>();
                latest.put(key.apply(event), burst);
                bursts.add(burst);
            }
            burst.add(event);
        }
        return bursts;
    }

    private static ChunkChange decode(final EventHistory.Event event) {
        final ChunkStateChangedDecoder change =
                new ChunkStateChangedDecoder().wrapAndApplyHeader(event.frame(), 0, new MessageHeaderDecoder());
        final int chunk = (int) change.chunk();
        if (change.adminState() == AdminState.REMOVED) {
            return new ChunkChange(event.cause(), chunk, Level.OK, "removed");
        }
        final String health = switch (change.health()) {
            case DISCONNECTED -> "unresponsive";
            case WARNING -> "reporting an error";
            default -> words(change.health().name());
        };
        final String state = health
                + (change.adminState() == AdminState.REMOVING ? ", being removed" : "")
                + (change.isolation() == Isolation.MAINTENANCE ? ", in maintenance" : "")
                + (change.isolation() == Isolation.SUBHEALTH ? ", isolated" : "");
        final boolean isFault =
                List.of(Health.DISCONNECTED, Health.WARNING, Health.LOST).contains(change.health());
        return new ChunkChange(event.cause(), chunk, isFault ? Level.WARN : Level.OK, state);
    }

    private static Line chunkLine(final List<ChunkChange> burst, final Fleet fleet) {
        final ChunkChange last = burst.getLast();
        final List<Integer> chunks =
                burst.stream().map(ChunkChange::chunk).distinct().toList();
        final String subject = chunks.size() == 1
                ? "Chunk " + Integer.toUnsignedString(last.chunk())
                : Text.count(chunks.size(), "chunk");
        return new Line(
                last.cause().timeMs(),
                last.cause().position(),
                last.level(),
                subject + location(chunks, fleet) + ": " + last.state());
    }

    /** Returns a phrase such as {@code " in rack r4"}, or an empty string if a chunk has been removed since. */
    private static String location(final List<Integer> chunks, final Fleet fleet) {
        final Set<Integer> ids = chunks.stream().map(fleet::nodeOf).collect(Collectors.toSet());
        final List<NodeRow> nodes =
                fleet.nodes().stream().filter(node -> ids.contains(node.node())).toList();
        if (nodes.size() < ids.size()) {
            return "";
        }
        final NodeRow first = nodes.getFirst();
        if (nodes.size() == 1) {
            return " on " + fleet.nodeName(first.node());
        }
        final boolean isOneRack = nodes.stream()
                .allMatch(
                        node -> node.zone().equals(first.zone()) && node.rack().equals(first.rack()));
        return isOneRack ? " in rack " + first.rack() : " on " + Text.count(nodes.size(), "node");
    }

    /** Omits the client's name and address, because the admin listener may have no login. */
    private static Line commandLine(final List<AuditRow> burst) {
        final AuditRow last = burst.getLast();
        final String what = burst.size() == 1
                ? last.command() + ' ' + AuditText.details(last)
                : last.command() + ' ' + Text.count(burst.size()) + " times";
        return new Line(
                last.timeMs(),
                last.position(),
                Level.OK,
                "The " + words(last.role().name()) + " sent " + what.strip());
    }

    private static String words(final String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
