package io.stowage.engine.state;

import io.stowage.codecs.LimitValuesDecoder;
import io.stowage.codecs.LimitValuesEncoder;
import org.jspecify.annotations.Nullable;

/** The settings that decide which commands are refused. From feature level 6, the log and the snapshots hold them. */
public record LoggedLimits(Limits tables, int maxCommandBytes, boolean operatorMayActForOthers) {
    /** Returns null if the field is invalid, zero, or not within its message's block, which ends at {@code end}. */
    public static @Nullable LoggedLimits decode(final @Nullable LimitValuesDecoder in, final int end) {
        if (in == null || in.offset() + in.encodedLength() > end || in.maxCommandBytes() <= 0) {
            return null;
        }
        try {
            final Limits tables = new Limits(
                    in.nodes(),
                    in.domains(),
                    in.pools(),
                    in.chunks(),
                    in.extentManagers(),
                    in.spaceRows(),
                    in.stagedRows(),
                    in.reservationRows());
            return new LoggedLimits(tables, in.maxCommandBytes(), in.operatorMayActForOthers() != 0);
        } catch (final IllegalArgumentException outOfRange) {
            return null;
        }
    }

    public void encode(final LimitValuesEncoder out) {
        out.nodes(tables.nodes()).domains(tables.domains()).pools(tables.pools());
        out.chunks(tables.chunks()).extentManagers(tables.extentManagers()).spaceRows(tables.spaceRows());
        out.stagedRows(tables.stagedRows()).reservationRows(tables.reservationRows());
        out.maxCommandBytes(maxCommandBytes).operatorMayActForOthers(operatorMayActForOthers ? 1 : 0);
    }

    public LoggedLimits withTables(final Limits value) {
        return new LoggedLimits(value, maxCommandBytes, operatorMayActForOthers);
    }

    /** Returns the stricter value of each setting. */
    public LoggedLimits min(final LoggedLimits other) {
        return new LoggedLimits(
                tables.min(other.tables),
                Math.min(maxCommandBytes, other.maxCommandBytes),
                operatorMayActForOthers && other.operatorMayActForOthers);
    }
}
