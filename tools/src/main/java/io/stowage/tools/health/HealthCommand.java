package io.stowage.tools.health;

import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.common.text.Look;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.DoorWatch;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Figures;
import io.stowage.server.health.Finding;
import io.stowage.server.health.Level;
import io.stowage.server.health.Problem;
import io.stowage.tools.certificates.PemFiles;
import io.stowage.tools.cli.Candidates;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.OutputOptions;
import io.stowage.tools.connect.ClientCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What is wrong, whom it concerns, and what helps. */
@Command(
        name = "health",
        description = {
            "Report the cluster's problems, each with a stable code, the affected components, and a suggested command.",
            "Exits with 0 regardless of findings, unless --check is given. If the server does not respond, reports that and exits with 1."
        })
public final class HealthCommand extends ClientCommand {
    private static final int NAMED = 5;
    private static final int ALL = Integer.MAX_VALUE;
    private static final String INDENT = "    ";

    /** Whoever knows Ceph types it. */
    enum Amount {
        DETAIL
    }

    /** As it is typed. */
    static final class Words extends Candidates {
        Words() {
            super(List.of("detail"));
        }
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "detail",
            completionCandidates = Words.class,
            description = "The same as --all.")
    private @Nullable Amount amount;

    @Option(names = "--all", description = "List all affected components, not only the first ones.")
    private boolean all;

    @Option(names = "--check", description = "Exit with 1 if the health is not ok.")
    private boolean check;

    @Mixin
    private OutputOptions output = new OutputOptions();

    private Level level = Level.OK;

    /** Made by picocli. */
    public HealthCommand() {}

    @Override
    protected int run(final BlockingOperator operator) {
        warnOfClientCertificate();
        output.show(() -> page(Diagnosis.inFull(observe(operator))), operator::poll);
        return check && level != Level.OK ? ExitCode.FAILED : ExitCode.OK;
    }

    /** It concerns this machine and not the cluster, so it is no finding. */
    private void warnOfClientCertificate() {
        final TlsFiles files = connection().tlsFiles();
        if (files == null) {
            return;
        }
        files.chain().stream()
                .mapToLong(each -> PemFiles.expiry(each).toEpochMilli() - System.currentTimeMillis())
                .filter(leftMs -> leftMs < DoorWatch.CERTIFICATE_NOTICE_MS)
                .min()
                .ifPresent(leftMs -> terminal()
                        .error("warning: the client certificate " + files.certificate() + ' ' + Figures.expiry(leftMs)
                                + "; renew it, and those of the agents and other clients"));
    }

    @Override
    protected void onNoAnswer(final Supplier<Diagnosis> diagnosis) {
        output.showOnce(page(diagnosis.get()));
    }

    private Page page(final Diagnosis diagnosis) {
        level = diagnosis.level();
        final int named = all || amount != null ? ALL : NAMED;
        return new Page() {
            @Override
            public Object json() {
                return diagnosis.page();
            }

            @Override
            public String text(final Look look) {
                return HealthCommand.text(diagnosis, named, look.hasColour());
            }
        };
    }

    /** As in {@code WARN}, in its colour where a screen has some. */
    public static String text(final Level level, final boolean hasColour) {
        final String colour = switch (level) {
            case OK -> "32";
            case WARN -> "33";
            case ERROR -> "31";
        };
        return hasColour ? "\033[" + colour + 'm' + level.name() + "\033[0m" : level.name();
    }

    public static String text(final Diagnosis diagnosis, final int named, final boolean hasColour) {
        final List<String> lines = new ArrayList<>();
        if (diagnosis.findings().isEmpty()) {
            lines.add(text(Level.OK, hasColour));
        }
        for (final Problem problem : diagnosis.problems()) {
            lines.add(text(problem.cause().level(), hasColour)
                    + ' '
                    + problem.cause().text());
            addDetails(lines, INDENT, problem.cause(), named);
            for (final Finding consequence : problem.consequences()) {
                lines.add(INDENT + "causes " + consequence.text());
                if (named == ALL) {
                    addDetails(lines, INDENT + INDENT, consequence, named);
                }
            }
        }
        return String.join("\n", lines);
    }

    private static void addDetails(
            final List<String> lines, final String indent, final Finding finding, final int named) {
        finding.concerns().stream().limit(named).forEach(concern -> lines.add(indent + concern.text()));
        final int more = finding.concerns().size() - named;
        if (more > 0) {
            lines.add(indent + "and " + Text.count(more) + " more; --all names them");
        }
        lines.add(indent + "-> " + finding.hint());
    }
}
