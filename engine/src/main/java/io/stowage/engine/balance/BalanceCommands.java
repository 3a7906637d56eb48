package io.stowage.engine.balance;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.LeaveOutOfBalanceDecoder;
import io.stowage.codecs.PauseRebalanceDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RebalanceWindowDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfChunk;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Handles the operator commands that pause balance, set its time window, or exclude a chunk from it. None of them
 * delays a drain.
 */
public final class BalanceCommands {
    private static final int LAST_MINUTE = 24 * 60 - 1;
    private static final int ALL_DAYS = 0x7F;
    private static final int LARGEST_OFFSET_MINUTES = 18 * 60;

    private final SteeringTable steering;
    private final PlanTable plan;
    private final ChunkTable chunks;
    private final Replies replies;
    private final PauseRebalanceDecoder pause = new PauseRebalanceDecoder();
    private final RebalanceWindowDecoder window = new RebalanceWindowDecoder();
    private final LeaveOutOfBalanceDecoder leaveOut = new LeaveOutOfBalanceDecoder();

    public BalanceCommands(final Tables tables, final Replies replies) {
        steering = tables.steering;
        plan = tables.plan;
        chunks = tables.chunks;
        this.replies = replies;
    }

    public void pause(final CommandContext command) {
        pause.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        if (isBoolean(command, pause.onRaw())) {
            steering.set(Field.IS_PAUSED, pause.on() == BooleanType.TRUE);
            done(command);
        }
    }

    public void window(final CommandContext command) {
        window.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int days = window.days() == RebalanceWindowDecoder.daysNullValue() ? 0 : window.days();
        final int offset =
                window.offsetMinutes() == RebalanceWindowDecoder.offsetMinutesNullValue() ? 0 : window.offsetMinutes();
        final int later = Math.max(window.startMinute(), window.endMinute());
        if (later > LAST_MINUTE) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, LAST_MINUTE, later);
        } else if (days > ALL_DAYS) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, ALL_DAYS, days);
        } else if (Math.abs(offset) > LARGEST_OFFSET_MINUTES) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, LARGEST_OFFSET_MINUTES, Math.abs(offset));
        } else {
            steering.set(Field.START_MINUTE, window.startMinute());
            steering.set(Field.END_MINUTE, window.endMinute());
            steering.set(Field.DAYS, days);
            steering.set(Field.OFFSET_MINUTES, offset);
            done(command);
        }
    }

    public void leaveOut(final CommandContext command) {
        leaveOut.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = chunks.findById((int) leaveOut.chunk());
        if (chunk == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, leaveOut.chunk());
        } else if (isBoolean(command, leaveOut.onRaw())) {
            plan.set(chunk, OfChunk.IS_LEFT_OUT, leaveOut.onRaw());
            done(command);
        }
    }

    private boolean isBoolean(final CommandContext command, final int raw) {
        if (raw > 1) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, raw);
        }
        return raw <= 1;
    }

    private void done(final CommandContext command) {
        steering.set(Field.IS_DUE, true);
        replies.send(command, ResultCode.OK);
    }
}
