package io.stowage.tools.audit;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.AuditRow;
import io.stowage.client.blocking.internal.AuditTrail;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Messages;
import io.stowage.common.text.Page;
import io.stowage.common.text.ToolException;
import io.stowage.engine.audit.AuditRecorder;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.history.PointInLog;
import io.stowage.server.session.ClientOrigin;
import io.stowage.tools.connect.ListCommand;
import io.stowage.tools.journal.source.PointConverter;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code stowage audit}: lists who changed what. */
@Command(
        name = "audit",
        description =
                "List the changes by operators and the service manager, and refused attempts: when, who, from where, what, and the result.",
        footer = {
            "",
            "Who drained rack r7:  stowage audit --command 'RemoveChunk*' --match r7",
            "Without a server:     stowage audit --at end --dir DIR"
        })
public final class AuditCommand extends ListCommand {
    @Option(
            names = "--since",
            paramLabel = "WHEN",
            converter = WhenConverter.class,
            description =
                    "Only entries from this age (2h), time (2026-11-27T10:15:00Z) or UTC date on, or after this log position.")
    private @Nullable PointInLog since;

    @Option(
            names = "--until",
            paramLabel = "WHEN",
            converter = WhenConverter.class,
            description = "Only entries up to this age, time or log position.")
    private @Nullable PointInLog until;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Only entries of this client. Here and in the next three options, * matches any text.")
    private @Nullable String name;

    @Option(names = "--role", paramLabel = "ROLE", description = "Only entries of this role, as in service-manager.")
    private @Nullable String role;

    @Option(names = "--address", paramLabel = "IP", description = "Only entries from this address.")
    private @Nullable String address;

    @Option(names = "--command", paramLabel = "COMMAND", description = "Only this command, as in SetConfig.")
    private @Nullable String command;

    @Option(
            names = "--match",
            paramLabel = "WORD",
            description = "Only entries with this word in their details, such as a node, a rack or chunk=7.")
    private @Nullable String word;

    @Option(names = "--refused", description = "Only refused commands.")
    private boolean onlyRefused;

    @Option(names = "--limit", paramLabel = "N", description = "Only the newest N entries.")
    private @Nullable Integer limit;

    public AuditCommand() {}

    @Override
    protected void check() {
        if (limit != null && limit < 1) {
            throw new ParameterException(spec().commandLine(), "--limit must be at least 1, not " + limit);
        }
        // A misspelt filter must not look like proof that nothing happened.
        requireKnown(
                "--role",
                role,
                Stream.of(Role.values())
                        .filter(ClientOrigin::isAudited)
                        .map(AuditPage::roleName)
                        .toList());
        requireKnown(
                "--command",
                command,
                Messages.names().entrySet().stream()
                        .filter(each -> AuditRecorder.isChange(each.getKey()))
                        .map(Map.Entry::getValue)
                        .toList());
    }

    @Override
    protected void onNoAnswer(final Supplier<Diagnosis> diagnosis) {
        terminal().error("note: with --at end, the audit trail is read from the journal or backup in --dir");
    }

    private void requireKnown(final String option, final @Nullable String wanted, final List<String> known) {
        if (known.stream().noneMatch(glob(wanted))) {
            throw new ParameterException(spec().commandLine(), option + " matches none of " + String.join(", ", known));
        }
    }

    @Override
    protected Page page(final BlockingQueries operator) {
        final AuditTrail trail = new ClusterQueries(operator)
                .audit(since == null || since.position() == Long.MAX_VALUE ? 0 : since.position())
                .orElseThrow(
                        () -> new ToolException("the audit trail needs feature level 5, and the cluster is at level "
                                + new ClusterQueries(operator).rules().level()
                                + "; finish the upgrade (docs/operating/upgrade.md)"));
        final List<AuditRow> rows = trail.rows().stream()
                .filter(row -> since == null || since.precedes(row.position(), row.timeMs()))
                .filter(row -> until == null || until.covers(row.position(), row.timeMs()))
                .filter(row -> !onlyRefused || row.isRefused())
                .filter(by(AuditRow::name, glob(name)))
                .filter(by(row -> AuditPage.roleName(row.role()), glob(role)))
                .filter(by(AuditRow::address, glob(address == null ? null : ClientOrigin.canonical(address))))
                .filter(by(AuditRow::command, glob(command)))
                .filter(by(
                        AuditRow::details,
                        word == null
                                ? _ -> true
                                : Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(word) + "(?!\\w)")
                                        .asPredicate()))
                .toList();
        return new AuditPage(trail, rows.subList(limit == null ? 0 : Math.max(0, rows.size() - limit), rows.size()));
    }

    private static Predicate<AuditRow> by(final Function<AuditRow, String> field, final Predicate<String> test) {
        return row -> test.test(field.apply(row));
    }

    private static Predicate<String> glob(final @Nullable String wanted) {
        return wanted == null
                ? _ -> true
                : Pattern.compile(Stream.of(wanted.split("\\*", -1))
                                .map(Pattern::quote)
                                .collect(Collectors.joining(".*", "(?isu)", "")))
                        .asMatchPredicate();
    }

    /** Parses a point, but takes a date without a time as the start of that day in UTC. */
    static final class WhenConverter implements ITypeConverter<PointInLog> {
        @Override
        public PointInLog convert(final String text) {
            return new PointConverter().convert(text.matches("\\d{4}-\\d\\d-\\d\\d") ? text + "T00:00:00Z" : text);
        }
    }
}
