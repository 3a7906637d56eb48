package io.stowage.common.timeline;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.AcceptTableDecoder;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckTableDecoder;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TableCheck;
import io.stowage.codecs.TableState;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.common.journal.AppliedCommand;
import io.stowage.common.journal.ItemResult;
import io.stowage.server.health.Level;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Reports refused extent tables, and the starts that follow an acceptance or a rebuild. A table rebuild sends no
 * command, so the journal shows only its result: a table whose version the server has never recorded.
 */
final class TableEvents implements EventSource {
    private static final Topic NOT_STARTED = Topic.ofAffected(
            EventKind.REFUSAL,
            Level.ERROR,
            "could not start, because its table was refused",
            "could not start, because their tables were refused");
    private static final Topic ACCEPTED = Topic.ofAffected(
            EventKind.SERVER,
            Level.WARN,
            "started with a table that an operator had accepted",
            "started with tables that an operator had accepted");
    private static final Topic NEWER = Topic.ofAffected(
            EventKind.SERVER,
            Level.OK,
            "started with a newer table than the recorded one, as after a table rebuild or a crash",
            "started with newer tables than the recorded ones, as after a table rebuild or a crash");

    private final Summary summary;

    /** The table version that an operator has accepted for each extent manager's next start. */
    private final Map<Integer, Long> accepted = new HashMap<>();

    TableEvents(final Summary summary) {
        this.summary = summary;
    }

    @Override
    public void onStart(final BlockingQueries state) {
        accepted.clear();
        new ManagerQueries(state).extentTables().forEach(table -> accepted.put(table.em(), table.acceptedVersion()));
    }

    @Override
    public void afterEntry(final AppliedCommand command, final BlockingQueries state) {
        final int template = command.templateId();
        if (template == CheckTableDecoder.TEMPLATE_ID && command.result() == ResultCode.FENCED) {
            addRefusal(command);
        } else if (template == AcceptTableDecoder.TEMPLATE_ID && command.result() == ResultCode.OK) {
            final AcceptTableDecoder accept = command.decode(new AcceptTableDecoder());
            accepted.put((int) accept.em(), accept.tableVersion());
        } else if (template == ConnectEmDecoder.TEMPLATE_ID && command.result() == ResultCode.OK) {
            addStart(command);
        }
    }

    private void addRefusal(final AppliedCommand command) {
        final CheckTableDecoder check = command.decode(new CheckTableDecoder());
        // A later check is also fenced if another process has taken over, which is reported as a restart.
        if (check.mode() == TableCheck.CHECK) {
            summary.add(
                    NOT_STARTED,
                    Affected.extentManager(check.header().sender()),
                    ItemResult.codes(command.result(), command.reason()));
        }
    }

    private void addStart(final AppliedCommand command) {
        final ConnectEmDecoder connect = command.decode(new ConnectEmDecoder());
        final long em = connect.header().sender();
        final long version = connect.tableVersion();
        final DirectBuffer reply = command.reply();
        if (version <= 0 || reply == null || connect.reconnects() == BooleanType.TRUE) {
            return;
        }
        final long recorded = new ConnectEmReplyDecoder()
                .wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder())
                .tableVersion();
        final String versions = "version " + TableVersions.format(version)
                + (recorded > 0 ? " instead of " + TableVersions.format(recorded) : "");
        if (accepted.remove((int) em, version)) {
            summary.add(ACCEPTED, Affected.extentManager(em), versions);
        } else if (connect.tableState() == TableState.IDENTIFIED
                && recorded > 0
                && TableVersions.changes(version) > TableVersions.changes(recorded)) {
            summary.add(NEWER, Affected.extentManager(em), versions);
        }
    }
}
