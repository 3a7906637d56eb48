package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.StowageClient;
import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CheckTableEncoder;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReportFindingsEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TableCheck;
import io.stowage.codecs.TableState;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.codecs.wire.Templates;
import io.stowage.tools.cli.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Takes an operator through a refused extent table and unexplained segments, on a running server with the empty chunks 1 and 2. */
final class ExtentTableDrill {
    static final int EM = 7;
    private static final long CURRENT = TableVersions.parse("12-9f3a61");
    private static final long OLD = TableVersions.parse("9-00beef");

    private final Function<String, Cli.Result> operator;
    private final StowageClient running;
    private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
    private final List<Integer> events = new ArrayList<>();

    ExtentTableDrill(final Function<String, Cli.Result> operator, final StowageClient running) {
        this.operator = operator;
        this.running = running;
        assertThat(connect(running, CURRENT)).isEqualTo(ResultCode.OK);
    }

    /** Checks that a second process with the same ID and an old table does not disturb the running one. */
    void refuse(final StowageClient second) {
        try (second) {
            second.identity().incarnation(2);
            final ChunksQueryEncoder query = begin(new ChunksQueryEncoder());
            assertThat(call(second, query)).isEqualTo(ResultCode.OK);
            assertThat(check(second, TableCheck.CHECK, OLD)).isEqualTo(ResultCode.FENCED);
            assertThat(connect(second, OLD)).isEqualTo(ResultCode.FENCED);
            assertUndisturbed("on");
        }
        assertUndisturbed("off");
    }

    private void assertUndisturbed(final String isolation) {
        assertThat(check(running, TableCheck.CHANGE, CURRENT)).isEqualTo(ResultCode.OK);
        events.clear();
        run("chunk isolate 2 " + isolation).text();
        assertThat(check(running, TableCheck.CHANGE, CURRENT)).isEqualTo(ResultCode.OK);
        assertThat(events).contains(ChunkStateChangedDecoder.TEMPLATE_ID);
    }

    void acceptRefusedTable() {
        assertThat(run("health").out())
                .containsIgnoringWhitespaces(
                        "TABLE_REFUSED",
                        "9-00beef is outdated (expected 12-9f3a61)",
                        "rebuild it from the disks; only if you cannot, 'stowage em accept-table 7 9-00beef");
        assertThat(run("em accept-table 7 9-beef --yes").errorLine(ExitCode.USAGE))
                .contains("not a table name");
        assertThat(run("em accept-table 7 9-00beee --yes").errorLine(ExitCode.FAILED))
                .contains("table 9-00beef, not");
        assertThat(run("em accept-table 8 9-00beef --yes").errorLine(ExitCode.FAILED))
                .contains("no refused table");
        run("em accept-table 8 9-00beef --yes --force").text();
        run("em accept-table 8 none").text();
        run("em accept-table 7 9-00BEEF --yes").text();

        assertThat(run("em list").text()).contains("12-9f3a61", "9-00beef");
        assertThat(connect(running, OLD)).isEqualTo(ResultCode.OK);
        assertThat(check(running, TableCheck.START, TableVersions.of(13, 1))).isEqualTo(ResultCode.OK);
        assertThat(run("em show 7 --json").json().get("table").asString()).isEqualTo("13-000001");
        assertThat(run("health").out()).doesNotContain("TABLE_REFUSED");
        assertThat(run("audit").text()).contains("AcceptTable em=7 tableVersion=9-00beef");
    }

    void overrideUnexplainedSegments() {
        final String cause = "chunk 1 holds segments that the table of extent manager 7 does not account for";
        final ReportFindingsEncoder report = begin(new ReportFindingsEncoder()).unexplainedTo(Integer.MAX_VALUE);
        report.unexplainedCount(2).next().chunk(1).segments(3).next().chunk(2).segments(1);
        report.findingsCount(1)
                .next()
                .kind(TroubleKind.TABLE_SUSPECT)
                .affected(3)
                .chunk(1);
        report.examplesCount(1).next().kind(TroubleKind.TABLE_SUSPECT).extent(42);
        assertThat(call(running, report)).isEqualTo(ResultCode.OK);
        assertThat(run("health").out()).containsIgnoringWhitespaces("TABLE_SUSPECT", "for example extent 42");

        assertStopNeedsOverride(cause);
        assertThat(run("audit").text()).containsPattern("mode=CHECK ignoreUnexplained=TRUE");
        // With all checks taken, the command infers the answer itself.
        for (int owner = 1; owner <= 7; owner++) {
            final CheckStopEncoder check =
                    begin(new CheckStopEncoder()).owner(owner).durationMs(60_000);
            check.nodesCount(0);
            assertThat(call(running, check)).isEqualTo(ResultCode.OK);
        }
        assertStopNeedsOverride(cause);

        assertThat(run("chunk drain 1 --yes --force --no-wait").out()).containsIgnoringWhitespaces(cause);
        assertThat(run("health").out())
                .containsIgnoringWhitespaces("only unexplained segments are left")
                .doesNotContain("CHUNK_EMPTIED");
        assertThat(run("chunk replace 1 --yes --force --no-wait").out()).containsIgnoringWhitespaces(cause);
        assertThat(run("chunk complete-removal 1 --yes").err()).contains(cause, "--ignore-unexplained");
        run("chunk drain 1 --yes --ignore-unexplained").text();
        assertThat(run("chunk complete-removal 1 --yes --ignore-unexplained").status())
                .isZero();
        assertThat(run("chunk remove 2 --wait --yes --force --ignore-unexplained")
                        .status())
                .isZero();
        assertThat(run("audit").text()).containsPattern("CompleteRemoval chunk=2.*ignoreUnexplained=TRUE");
    }

    private void assertStopNeedsOverride(final String cause) {
        final Cli.Result result = run("node may-stop 1");
        assertThat(result.status()).isEqualTo(ExitCode.NOT_KNOWN);
        assertThat(result.out()).containsIgnoringWhitespaces(cause, "--ignore-unexplained");
        assertThat(run("node may-stop 1 --ignore-unexplained").text()).startsWith("yes");
    }

    private Cli.Result run(final String command) {
        return operator.apply(command);
    }

    private ResultCode connect(final StowageClient session, final long version) {
        return call(
                session,
                begin(new ConnectEmEncoder())
                        .tableState(TableState.IDENTIFIED)
                        .tableSender(EM)
                        .tableId(1)
                        .tableVersion(version));
    }

    private ResultCode check(final StowageClient session, final TableCheck mode, final long version) {
        final CheckTableEncoder check =
                begin(new CheckTableEncoder()).mode(mode).tableVersion(version);
        check.tableState(TableState.IDENTIFIED).tableSender(EM).tableId(1).silentCount(0);
        return call(session, check);
    }

    private <E extends MessageEncoderFlyweight> E begin(final E encoder) {
        return Blank.message(encoder, frame, new MessageHeaderEncoder());
    }

    private ResultCode call(final StowageClient session, final MessageEncoderFlyweight message) {
        final int body = MessageHeaderEncoder.ENCODED_LENGTH;
        session.identity()
                .writeTo(
                        new CommandHeaderEncoder().wrap(frame, body),
                        session.identity().nextCorrelationId());
        KeeperFleet.await(() -> session.offer(frame, 0, body + message.encodedLength()) >= 0);
        final List<ResultCode> results = new ArrayList<>();
        KeeperFleet.await(() -> {
            session.poll((reply, offset, _) -> {
                final int template =
                        new MessageHeaderDecoder().wrap(reply, offset).templateId();
                return Templates.isReply(template)
                        ? results.add(new ReplyHeaderDecoder()
                                .wrap(reply, offset + body)
                                .result())
                        : events.add(template);
            });
            return !results.isEmpty();
        });
        return results.getFirst();
    }
}
