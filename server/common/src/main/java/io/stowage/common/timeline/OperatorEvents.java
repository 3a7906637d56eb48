package io.stowage.common.timeline;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.AuditRow;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.PauseRebalanceDecoder;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.RevokeDecoder;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetPoolConfigDecoder;
import io.stowage.common.config.AuditText;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.journal.AppliedCommand;
import io.stowage.common.journal.ItemResult;
import io.stowage.engine.audit.AuditRecorder;
import io.stowage.engine.command.CommandShape;
import io.stowage.engine.state.Setting;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.Level;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reports who changed a setting or sent another administrative command, and which of those were refused. */
final class OperatorEvents implements EventSource {
    /** {@link ChunkEvents} reports their effects. */
    private static final Set<String> OF_CHUNKS = Set.of(
            "RegisterNode",
            "RegisterChunk",
            "RemoveChunk",
            "RemoveChunks",
            "CancelRemoval",
            "CompleteRemoval",
            "Isolate",
            "DeclareLost",
            "Maintenance");

    private final Summary summary;
    private final Map<ConfigKey, Long> settings = new EnumMap<>(ConfigKey.class);

    OperatorEvents(final Summary summary) {
        this.summary = summary;
        for (final Setting setting : Setting.values()) {
            settings.put(setting.key(), setting.defaultValue());
        }
    }

    @Override
    public void onStart(final BlockingQueries state) {
        state.config().forEach(row -> settings.put(row.key(), row.value()));
    }

    @Override
    public void afterEntry(final AppliedCommand command, final BlockingQueries state) {
        final AuditRow audit = command.audit();
        if (audit == null && !(AuditRecorder.isChange(command.templateId()) && command.isWellFormed())) {
            return;
        }
        final String name = audit == null ? CommandShape.nameOf(command.templateId()) : audit.command();
        final String details = audit == null || audit.details().isEmpty() ? "" : " (" + AuditText.details(audit) + ')';
        if (command.isRefused()) {
            final String codes = ItemResult.codes(command.result(), command.reason());
            summary.add(
                    Topic.ofSentences(EventKind.REFUSAL, Level.WARN, name + " was refused"),
                    name + " by " + command.sender() + " was refused with " + codes + details + '.');
        } else if (command.templateId() == SetConfigDecoder.TEMPLATE_ID) {
            addSetting(command);
        } else if (command.templateId() == SetPoolConfigDecoder.TEMPLATE_ID) {
            final SetPoolConfigDecoder set = command.decode(new SetPoolConfigDecoder());
            final String value = ClusterSetting.text(set.key(), set.value());
            addOverride(command, state, set.pool(), set.key(), "set to " + value);
        } else if (command.templateId() == ResetPoolConfigDecoder.TEMPLATE_ID) {
            final ResetPoolConfigDecoder reset = command.decode(new ResetPoolConfigDecoder());
            addOverride(command, state, reset.pool(), reset.key(), "reset to the cluster's value");
        } else if (!OF_CHUNKS.contains(name) && (audit != null || !name.equals("CheckStop"))) {
            // The audit trail leaves out the stop checks that change nothing.
            final String words = words(name, command);
            summary.add(
                    Topic.ofSentences(EventKind.COMMAND, Level.OK, words),
                    words + " by " + command.sender() + details + '.');
        }
    }

    private void addSetting(final AppliedCommand command) {
        final SetConfigDecoder set = command.decode(new SetConfigDecoder());
        final ConfigKey key = set.key();
        final long old = Objects.requireNonNull(settings.put(key, set.value()));
        if (old != set.value()) {
            summary.add(
                    Topic.ofSentences(EventKind.SETTING, Level.OK, key + " was changed"),
                    key + " was changed from " + ClusterSetting.text(key, old) + " to "
                            + ClusterSetting.text(key, set.value()) + " by " + command.sender() + '.');
        }
    }

    private void addOverride(
            final AppliedCommand command,
            final BlockingQueries state,
            final long pool,
            final ConfigKey key,
            final String change) {
        final String subject = key + " of pool " + new Fleet(List.of(), List.of(), state.pools()).poolName((int) pool);
        summary.add(
                Topic.ofSentences(EventKind.SETTING, Level.OK, subject + " was changed"),
                subject + " was " + change + " by " + command.sender() + '.');
    }

    private static String words(final String name, final AppliedCommand command) {
        return switch (name) {
            case "MoveNode" -> "A node was moved";
            case "RenameNode" -> "A node was renamed";
            case "RemoveNode" -> "A node was removed";
            case "MoveChunk" -> "A chunk was moved to another pool";
            case "CreatePool" -> "A pool was created";
            case "RemovePool" -> "A pool was removed";
            case "RemoveEm" -> "An extent manager was removed";
            case "AcceptTable" -> "An extent table was accepted";
            case "AcceptLoss" -> "A loss of segments was accepted";
            case "PauseRebalance" ->
                command.decode(new PauseRebalanceDecoder()).on() == BooleanType.TRUE
                        ? "Rebalancing was paused"
                        : "Rebalancing was resumed";
            case "RebalanceWindow" -> "The window for rebalancing was set";
            case "LeaveOutOfBalance" -> "A chunk's exclusion from rebalancing was changed";
            case "HoldCapability" -> "A hold on capabilities was changed";
            case "SetLicence" -> "The licence was set";
            case "SetMemberList" -> "The member list was set";
            case "MemberControl" -> "A leadership transfer was requested";
            case "CheckStop" -> "A stop check or the stop lock was used";
            case "Revoke" ->
                command.decode(new RevokeDecoder()).reinstate() == BooleanType.TRUE
                        ? "A client was reinstated"
                        : "A client was revoked";
            default -> name + " was sent";
        };
    }
}
