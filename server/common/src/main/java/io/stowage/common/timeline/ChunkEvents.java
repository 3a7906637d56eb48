package io.stowage.common.timeline;

import static io.stowage.common.timeline.EventKind.CHUNK;
import static io.stowage.common.timeline.EventKind.DRAIN;
import static io.stowage.common.timeline.EventKind.MAINTENANCE;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.SelectedQueries;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.CompleteRemovalDecoder;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Selection;
import io.stowage.common.journal.AppliedCommand;
import io.stowage.engine.Engine;
import io.stowage.engine.audit.AuditRecorder;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/** Reports how the state of chunks changed: failures, isolation, maintenance and drains. */
final class ChunkEvents implements EventSource {
    private static final long DRAIN_CHECK_INTERVAL_MS = 60_000;

    private static final Topic JOINED = Topic.ofAffected(CHUNK, Level.OK, "joined the cluster");
    private static final Topic UNRESPONSIVE = Topic.ofAffected(CHUNK, Level.WARN, "became unresponsive");
    private static final Topic LOST = Topic.ofAffected(CHUNK, Level.ERROR, "was declared lost", "were declared lost");
    private static final Topic DISK_GONE = Topic.ofAffected(CHUNK, Level.ERROR, "lost its disk", "lost their disks");
    private static final Topic RETURNED = Topic.ofAffected(CHUNK, Level.OK, "responded again");
    private static final Topic FAULTY = Topic.ofAffected(CHUNK, Level.WARN, "reported an error");
    private static final Topic RECOVERED = Topic.ofAffected(CHUNK, Level.OK, "stopped reporting an error");
    private static final Topic ISOLATED = Topic.ofAffected(CHUNK, Level.WARN, "was isolated", "were isolated");
    private static final Topic RELEASED = Topic.ofAffected(CHUNK, Level.OK, "left isolation");
    private static final Topic MAINTENANCE_BEGAN = Topic.ofAffected(MAINTENANCE, Level.OK, "entered maintenance");
    private static final Topic MAINTENANCE_ENDED = Topic.ofAffected(MAINTENANCE, Level.OK, "left maintenance");
    private static final Topic DRAINING = Topic.ofAffected(DRAIN, Level.OK, "began to drain");
    private static final Topic CANCELLED = Topic.ofAffected(DRAIN, Level.OK, "stopped draining");
    private static final Topic DRAINED = Topic.ofAffected(DRAIN, Level.OK, "finished draining");
    private static final Topic REMOVED = Topic.ofAffected(DRAIN, Level.OK, "was removed", "were removed");

    private record State(Health health, AdminState admin, Isolation isolation) {
        static final State NEW = new State(Health.INITIALIZING, AdminState.IN_USE, Isolation.NONE);
    }

    private record Change(int chunk, State state) {}

    private final Summary summary;
    private final Map<Integer, State> states = new HashMap<>();

    /** Kept because a removed chunk cannot be looked up. */
    private final Map<Integer, Affected> names = new HashMap<>();

    private final Set<Integer> draining = new TreeSet<>();
    private final List<Change> changes = new ArrayList<>();
    private final Interval drainChecks = new Interval(DRAIN_CHECK_INTERVAL_MS);

    ChunkEvents(final Summary summary) {
        this.summary = summary;
    }

    @Override
    public void onStart(final BlockingQueries state) {
        states.clear();
        names.clear();
        draining.clear();
        final Fleet fleet = Fleet.of(state);
        for (final ChunkRow chunk : fleet.chunks()) {
            states.put(chunk.chunk(), new State(chunk.health(), chunk.adminState(), chunk.isolation()));
            names.put(chunk.chunk(), name(fleet, chunk));
            if (chunk.adminState() == AdminState.REMOVING
                    && !new ManagerQueries(state).holders(chunk.chunk()).isEmpty()) {
                draining.add(chunk.chunk());
            }
        }
    }

    @Override
    public void onEvent(final Role role, final DirectBuffer buffer, final int offset, final int length) {
        if (Engine.templateId(buffer, offset, length) == ChunkStateChangedDecoder.TEMPLATE_ID) {
            final ChunkStateChangedDecoder event =
                    new ChunkStateChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            changes.add(
                    new Change((int) event.chunk(), new State(event.health(), event.adminState(), event.isolation())));
        }
    }

    @Override
    public void afterEntry(final AppliedCommand command, final BlockingQueries state) {
        for (final Change change : changes) {
            add(change, command, state);
        }
        changes.clear();
        if (command.templateId() == CompleteRemovalDecoder.TEMPLATE_ID && !command.isRefused()) {
            // The engine sends no change of state for this.
            final int chunk = (int) command.decode(new CompleteRemovalDecoder()).chunk();
            summary.add(REMOVED, lookUp(chunk, state), cause(command));
            draining.remove(chunk);
            states.remove(chunk);
            names.remove(chunk);
        }
        if (drainChecks.isDue(command.timeMs())) {
            for (final int chunk : List.copyOf(draining)) {
                if (new ManagerQueries(state).holders(chunk).isEmpty()) {
                    draining.remove(chunk);
                    summary.add(DRAINED, lookUp(chunk, state), "");
                }
            }
        }
    }

    private void add(final Change change, final AppliedCommand command, final BlockingQueries state) {
        final State before = states.getOrDefault(change.chunk(), State.NEW);
        final State after = change.state();
        final Affected chunk = lookUp(change.chunk(), state);
        final String cause = cause(command);
        states.put(change.chunk(), after);
        if (after.health() != before.health()) {
            addHealth(chunk, before.health(), after.health(), command, cause);
        }
        if (after.isolation() != before.isolation()) {
            addIsolation(chunk, before.isolation(), after.isolation(), cause);
        }
        if (after.admin() == AdminState.REMOVING && before.admin() != AdminState.REMOVING) {
            draining.add(change.chunk());
            summary.add(DRAINING, chunk, cause);
        } else if (after.admin() != before.admin()) {
            draining.remove(change.chunk());
            summary.add(CANCELLED, chunk, cause);
        }
    }

    private static String cause(final AppliedCommand command) {
        return AuditRecorder.isChange(command.templateId()) ? "requested by " + command.sender() : "";
    }

    private void addHealth(
            final Affected chunk,
            final Health before,
            final Health after,
            final AppliedCommand command,
            final String cause) {
        if (command.templateId() == DiskGoneDecoder.TEMPLATE_ID) {
            summary.add(DISK_GONE, chunk, command.decode(new DiskGoneDecoder()).text());
        } else if (after == Health.LOST) {
            summary.add(LOST, chunk, cause);
        } else if (after == Health.DISCONNECTED) {
            summary.add(UNRESPONSIVE, chunk, "");
        } else if (after != Health.INITIALIZING) {
            if (before == Health.INITIALIZING) {
                summary.add(JOINED, chunk, "");
            } else if (before != Health.HEALTHY) {
                summary.add(before == Health.WARNING ? RECOVERED : RETURNED, chunk, "");
            }
            if (after == Health.WARNING) {
                summary.add(FAULTY, chunk, "");
            }
        }
    }

    private void addIsolation(final Affected chunk, final Isolation before, final Isolation after, final String cause) {
        if (before == Isolation.MAINTENANCE || after == Isolation.MAINTENANCE) {
            summary.add(after == Isolation.MAINTENANCE ? MAINTENANCE_BEGAN : MAINTENANCE_ENDED, chunk, cause);
        } else {
            summary.add(after == Isolation.NONE ? RELEASED : ISOLATED, chunk, cause);
        }
    }

    /** Returns a chunk's current name, or its last one if it has been removed. */
    private Affected lookUp(final int id, final BlockingQueries state) {
        final SelectedQueries selected = new FleetQueries(state).selected(Selection.CHUNK, id);
        final Fleet fleet = new Fleet(selected.chunks(), selected.nodes(), List.of());
        fleet.chunks().forEach(chunk -> names.put(id, name(fleet, chunk)));
        return names.getOrDefault(id, new Affected("chunk", Integer.toUnsignedString(id), "", "", ""));
    }

    static Affected name(final Fleet fleet, final ChunkRow chunk) {
        final NodeRow node = fleet.node(chunk.node());
        return new Affected(
                "chunk",
                Integer.toUnsignedString(chunk.chunk()),
                fleet.name(chunk),
                fleet.nodeName(chunk.node()),
                node == null ? "" : node.rack());
    }
}
