package io.stowage.tools.journal.whatif;

import io.stowage.client.blocking.PoolRow;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.CreatePoolDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseLevelDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResetPoolConfigDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetConfigDecoder;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.codecs.SetPoolConfigDecoder;
import io.stowage.codecs.SetPoolConfigEncoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.common.journal.EngineQueries;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.engine.command.CommandShape;
import io.stowage.engine.state.FeatureLevel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decides when the what-if engine gets each changed setting. An engine accepts a setting only once its feature level
 * has it, and an override only once its pool exists.
 */
final class ChangeSchedule {
    private static final int CLUSTER = 0;

    /** A change that was made for the pool with this ID, or for the {@link #CLUSTER}. */
    private record Made(SettingChange change, int pool) {}

    private final List<SettingChange> changes;
    private final Engine engine;
    private final Set<Made> made = new HashSet<>();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private boolean mayBeDue = true;

    ChangeSchedule(final List<SettingChange> changes, final Engine engine) {
        this.changes = changes;
        this.engine = engine;
    }

    /** Notes an entry that the what-if engine has applied. */
    void onApplied(final DirectBuffer frame) {
        final int templateId = Engine.templateId(frame, 0, frame.capacity());
        mayBeDue |= templateId == RaiseLevelDecoder.TEMPLATE_ID || templateId == CreatePoolDecoder.TEMPLATE_ID;
    }

    /** Returns an operator's commands for the changes that have become possible since the last call. */
    List<DirectBuffer> takeDue() {
        if (!mayBeDue || !engine.isStarted()) {
            return List.of();
        }
        mayBeDue = false;
        final List<DirectBuffer> commands = new ArrayList<>();
        for (final SettingChange change : changes) {
            if (isKnown(change)) {
                poolOf(change)
                        .filter(pool -> made.add(new Made(change, pool)))
                        .ifPresent(pool -> commands.add(encode(change, pool)));
            }
        }
        return List.copyOf(commands);
    }

    /** Throws if a change never became possible, because the comparison would then claim that it has no effect. */
    void requireAllMade() {
        for (final SettingChange change : changes) {
            if (engine.isStarted() && made.stream().noneMatch(each -> each.change.equals(change))) {
                throw new ToolException(change.name() + " cannot be changed in this replay: "
                        + (isKnown(change)
                                ? "the history has no pool '" + change.pool() + "'"
                                : "the history ends at feature level " + engine.level() + ", which lacks it"));
            }
        }
    }

    /** Returns whether a recorded entry would undo one of the changes. */
    boolean isUndoneBy(final DirectBuffer frame) {
        final int templateId = Engine.templateId(frame, 0, frame.capacity());
        if (templateId == SetConfigDecoder.TEMPLATE_ID && isWellFormed(frame)) {
            final var command = new SetConfigDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            return isMade(command.key(), CLUSTER);
        }
        if (templateId == SetPoolConfigDecoder.TEMPLATE_ID && isWellFormed(frame)) {
            final var command = new SetPoolConfigDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            return command.pool() != CLUSTER && isMade(command.key(), (int) command.pool());
        }
        if (templateId == ResetPoolConfigDecoder.TEMPLATE_ID && isWellFormed(frame)) {
            final var command = new ResetPoolConfigDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
            return command.pool() != CLUSTER && isMade(command.key(), (int) command.pool());
        }
        return false;
    }

    private static boolean isWellFormed(final DirectBuffer frame) {
        return CommandShape.check(frame, 0, frame.capacity()) == Reason.NONE;
    }

    private boolean isMade(final ConfigKey key, final int pool) {
        return made.stream().anyMatch(each -> each.change.key() == key && each.pool == pool);
    }

    private boolean isKnown(final SettingChange change) {
        return change.setting().isKnownAt(engine.level())
                && (change.pool().isEmpty() || engine.level() >= FeatureLevel.V0_8);
    }

    /** A name takes precedence over an ID, as in the other commands. */
    private Optional<Integer> poolOf(final SettingChange change) {
        if (change.pool().isEmpty()) {
            return Optional.of(CLUSTER);
        }
        final List<PoolRow> pools = EngineQueries.of(engine).pools();
        return pools.stream()
                .filter(pool -> pool.name().equals(change.pool()))
                .findFirst()
                .or(() -> pools.stream()
                        .filter(pool -> Integer.toString(pool.pool()).equals(change.pool()))
                        .findFirst())
                .map(PoolRow::pool);
    }

    private DirectBuffer encode(final SettingChange change, final int pool) {
        final int blockLength = pool == CLUSTER ? SetConfigEncoder.BLOCK_LENGTH : SetPoolConfigEncoder.BLOCK_LENGTH;
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + blockLength]);
        final CommandHeaderEncoder sender = pool == CLUSTER
                ? Blank.message(new SetConfigEncoder(), frame, header)
                        .value(change.value())
                        .key(change.key())
                        .header()
                : Blank.message(new SetPoolConfigEncoder(), frame, header)
                        .value(change.value())
                        .pool(pool)
                        .key(change.key())
                        .header();
        sender.clusterHigh(engine.clusterHigh()).clusterLow(engine.clusterLow()).role(Role.OPERATOR);
        return frame;
    }
}
