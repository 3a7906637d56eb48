package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.NodeRow;
import io.stowage.server.health.Fleet;
import io.stowage.tools.ExitCode;
import io.stowage.tools.output.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Asks before nodes are switched off. */
@Command(
        name = "may-stop",
        description = {
            "Tell whether all data stays readable if these nodes stop now, all at once. Changes nothing.",
            "Ends with 0 for yes, 4 for no, and 5 where only extent managers can know, which it names."
        })
final class MayStop extends ClientCommand {
    @Mixin
    private NodeChoice nodes = new NodeChoice();

    @Option(names = "--json", description = "JSON for programs.")
    private boolean json;

    @Override
    protected void check() {
        nodes.require(spec());
    }

    @Override
    protected int run(final BlockingOperator operator) {
        Steering.require(operator, "the check before a stop");
        final Fleet fleet = Fleet.of(operator);
        final StopCheck check = new StopCheck(operator, fleet, nodes.chunks(fleet));
        terminal()
                .line(
                        json
                                ? Json.line(Json.object(
                                        "answer", check.answer(),
                                        "nodes",
                                                nodes.nodes(fleet).stream()
                                                        .map(NodeRow::node)
                                                        .toList(),
                                        "reasons", check.reasons(),
                                        "ask", check.toAsk()))
                                : text(check, nodes.names(fleet)));
        return switch (check.answer()) {
            case YES -> ExitCode.OK;
            case NO -> ExitCode.NO;
            case NOT_KNOWN -> ExitCode.NOT_KNOWN;
        };
    }

    private static String text(final StopCheck check, final String names) {
        final Lines lines = new Lines();
        final String drain = "empty them first with 'stowage node drain'";
        switch (check.answer()) {
            case YES ->
                lines.add("yes", "all data stays readable without " + names).add("because", check.reasons());
            case NO ->
                lines.add("no", "data cannot be read without " + names)
                        .add("because", check.reasons())
                        .add("helps", drain);
            case NOT_KNOWN ->
                lines.add("not known", "whether all data stays readable without " + names)
                        .add("because", check.reasons())
                        .add(
                                "ask",
                                check.toAsk().isEmpty()
                                        ? ""
                                        : "extent manager "
                                                + Lines.some(check.toAsk().stream()
                                                        .map(Integer::toUnsignedString)
                                                        .toList()))
                        .add("helps", "stop one node at a time while 'stowage health' finds nothing, or " + drain);
        }
        return lines.text();
    }
}
