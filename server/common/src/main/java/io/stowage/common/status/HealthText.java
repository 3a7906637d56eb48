package io.stowage.common.status;

import io.stowage.common.text.Text;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Finding;
import io.stowage.server.health.Level;
import io.stowage.server.health.OfferedCommand;
import io.stowage.server.health.Problem;
import java.util.ArrayList;
import java.util.List;

/** Formats health findings for a terminal. */
public final class HealthText {
    /**
     * The value of the {@code named} argument that lists every affected component, including those of a problem's
     * consequences.
     */
    public static final int ALL = Integer.MAX_VALUE;

    private static final String INDENT = "    ";

    private HealthText() {}

    /** Formats a severity, such as {@code WARN}, with ANSI colour if requested. */
    public static String of(final Level level, final boolean hasColour) {
        final String colour = switch (level) {
            case OK -> "32";
            case WARN -> "33";
            case ERROR -> "31";
        };
        return hasColour ? "\033[" + colour + 'm' + level.name() + "\033[0m" : level.name();
    }

    /** Lists each problem with its consequences, a hint, and at most {@code named} affected components. */
    public static String of(final Diagnosis diagnosis, final int named, final boolean hasColour) {
        final List<String> lines = new ArrayList<>();
        if (diagnosis.findings().isEmpty()) {
            lines.add(of(Level.OK, hasColour));
        }
        for (final Problem problem : diagnosis.problems()) {
            lines.add(of(problem.cause().level(), hasColour)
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
        lines.add(indent + "-> " + OfferedCommand.withCautions(finding.hint()));
    }
}
