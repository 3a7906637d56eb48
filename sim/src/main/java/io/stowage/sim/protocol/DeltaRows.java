package io.stowage.sim.protocol;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.UpdateProvisionDecoder;
import io.stowage.model.space.Amount;
import io.stowage.model.space.RowKey;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Decodes the three commands that correct a space report ({@code SpaceDelta}, {@code UpdateProvision} and
 * {@code RemoveExtents}) into uniform rows.
 */
final class DeltaRows {
    /** A signed change to an extent manager's usage of one chunk and space class. */
    record Row(int em, RowKey key, Amount change) {}

    private DeltaRows() {}

    static List<Row> of(final int templateId, final DirectBuffer buffer) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return switch (templateId) {
            case SpaceDeltaDecoder.TEMPLATE_ID -> of(new SpaceDeltaDecoder().wrapAndApplyHeader(buffer, 0, header));
            case UpdateProvisionDecoder.TEMPLATE_ID ->
                of(new UpdateProvisionDecoder().wrapAndApplyHeader(buffer, 0, header));
            default -> of(new RemoveExtentsDecoder().wrapAndApplyHeader(buffer, 0, header));
        };
    }

    private static List<Row> of(final SpaceDeltaDecoder delta) {
        final int em = (int) delta.header().sender();
        final List<Row> rows = new ArrayList<>();
        for (final SpaceDeltaDecoder.RowsDecoder row : delta.rows()) {
            final RowKey key = new RowKey((int) row.chunk(), row.tier(), row.provision(), row.priority());
            rows.add(new Row(em, key, new Amount(row.segments(), row.bytes(), row.rxSegments(), row.rxBytes())));
        }
        return rows;
    }

    /**
     * Decodes a change of segments from thick to thin provisioning. Each entry yields two usage changes: one subtracts
     * it from thick space, and one adds it to thin space.
     */
    private static List<Row> of(final UpdateProvisionDecoder update) {
        final int em = (int) update.header().sender();
        final List<Row> rows = new ArrayList<>();
        for (final UpdateProvisionDecoder.RowsDecoder row : update.rows()) {
            final RowKey thick = new RowKey((int) row.chunk(), row.tier(), Provision.THICK, row.priority());
            final Amount amount = Amount.of(row.segments(), row.bytes());
            rows.add(new Row(em, thick, Amount.NONE.minus(amount)));
            rows.add(new Row(em, thick.with(Provision.THIN), amount));
        }
        return rows;
    }

    private static List<Row> of(final RemoveExtentsDecoder removal) {
        final int em = (int) removal.header().sender();
        final List<Row> rows = new ArrayList<>();
        for (final RemoveExtentsDecoder.RowsDecoder row : removal.rows()) {
            final RowKey key = new RowKey((int) row.chunk(), row.tier(), row.provision(), row.priority());
            rows.add(new Row(em, key, Amount.NONE.minus(Amount.of(row.segments(), row.bytes()))));
        }
        return rows;
    }
}
