package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.MemberList;
import io.stowage.client.blocking.MemberRow;
import io.stowage.client.blocking.Outcome;
import io.stowage.common.text.Json;
import io.stowage.common.text.Page;
import io.stowage.common.text.ToolException;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.cli.OutputOptions;
import io.stowage.tools.connect.ClientCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code stowage cluster members}: shows or changes the member list, which assigns a host to each member. */
@Command(
        name = "members",
        description = {
            "Show the host of each member in the current member list, or change the list with --set.",
            "A member whose host changes stops itself; a leader first waits until another member can take over. Ports do not change."
        },
        footer = {
            "",
            "Then, on the new machine, run 'stowage cluster replace-member N' and 'stowage serve'.",
            "Also update the member's DNS name for clients: they do not read the member list."
        })
final class ClusterMembers extends ClientCommand {
    private static final int STANDALONE = -1;

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Option(
            names = "--set",
            paramLabel = "N=HOST",
            description = {
                "New host of member N: a name or an address, without a port. An empty HOST reverts to the configured name.",
                "Fewer than half of the members can be changed at a time."
            })
    private Map<Integer, String> moves = new LinkedHashMap<>();

    @Option(
            names = "--generation",
            paramLabel = "G",
            description = "Generation of the new list. Default: the current generation plus one.")
    private @Nullable Long generation;

    ClusterMembers() {}

    @Override
    protected void check() {
        if (generation != null && moves.isEmpty()) {
            throw new ParameterException(spec().commandLine(), "--generation requires --set N=HOST");
        }
    }

    @Override
    protected int run(final BlockingOperator operator) {
        if (operator.leaderMember() == STANDALONE) {
            throw new ToolException(
                    "this is a standalone server, which has no members; connect to a cluster with --connect"
                            + " cluster:0=HOST:PORT,1=HOST:PORT,2=HOST:PORT");
        }
        if (!moves.isEmpty()) {
            set(operator, operator.memberList());
        }
        output.show(() -> page(operator.memberList()), operator::poll);
        return ExitCode.OK;
    }

    private void set(final BlockingOperator operator, final MemberList known) {
        final SortedMap<Integer, String> hosts = new TreeMap<>();
        known.rows().forEach(row -> hosts.put(row.member(), row.host()));
        hosts.putAll(moves);
        final long newer = generation == null ? known.generation() + 1 : generation;
        final Outcome answer;
        try {
            answer = operator.command(() -> operator.client().memberList(newer, hosts));
        } catch (final IllegalArgumentException tooLong) {
            throw new ToolException("a host is too long: " + tooLong.getMessage(), tooLong);
        }
        if (!answer.isOk()) {
            throw new ToolException("the list of generation " + newer + " was rejected: " + answer.text());
        }
    }

    private static Page page(final MemberList list) {
        return new Listing<>(
                list.rows(),
                row -> Json.object(
                        "member", row.member(),
                        "endpoint", row.endpoint(),
                        "host", row.host(),
                        "generation", list.generation()),
                List.of(
                        Column.figure("MEMBER", MemberRow::member),
                        Column.word("CONFIGURED", MemberRow::endpoint),
                        Column.word("RUNS AT", row -> row.host().isEmpty() ? "where its name leads" : row.host()),
                        Column.figure("GENERATION", row -> list.generation())),
                "no members are known");
    }
}
