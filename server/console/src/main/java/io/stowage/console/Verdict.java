package io.stowage.console;

import io.stowage.common.text.Text;
import io.stowage.server.health.Concern;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Finding;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Level;
import io.stowage.server.health.OfferedCommand;
import io.stowage.server.health.Problem;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A health diagnosis prepared for display. It evaluates nothing itself: it adds a headline to the findings and splits
 * their text into parts.
 *
 * @param tone {@code ok}, {@code planned}, {@code warn} or {@code error}.
 * @param lead the sentence under the title.
 */
public record Verdict(String tone, String title, String lead, List<Item> items) {
    /** The findings for work that an operator started and that needs no further action. */
    private static final Set<HealthCode> PLANNED =
            EnumSet.of(HealthCode.CHUNK_REMOVING, HealthCode.MAINTENANCE, HealthCode.NODE_MAINTENANCE);

    private static final String PLANNED_TONE = "planned";

    private static final int MAX_PLACES = 6;

    /**
     * A finding and its consequences.
     *
     * @param places the first few affected components.
     * @param more the number of affected components that are omitted.
     * @param chunks the IDs of all affected chunks, including those on affected nodes.
     */
    public record Item(
            HealthCode code,
            String tone,
            String label,
            String reason,
            String effect,
            List<Part> hint,
            List<AffectedComponent> places,
            int more,
            List<Integer> chunks,
            List<Consequence> consequences) {
        Item withoutHint() {
            return new Item(code, tone, label, reason, effect, List.of(), places, more, chunks, consequences);
        }
    }

    /** A secondary health finding, shown under the finding that causes it. */
    public record Consequence(HealthCode code, String reason) {}

    /**
     * A part of a hint: plain text, or a command.
     *
     * @param caution why the command gets no copy button; empty if it gets one.
     */
    public record Part(String text, boolean isCommand, String caution) {
        static Part plain(final String text) {
            return new Part(text, false, "");
        }

        static Part of(final OfferedCommand command) {
            final String caution = command.needsChoice() ? "fill in the capitals" : "";
            return new Part(command.text(), true, command.givesUpData() ? "gives up data" : caution);
        }
    }

    static Verdict of(final Diagnosis diagnosis, final Fleet fleet) {
        final List<Item> items = diagnosis.problems().stream()
                .map(problem -> item(problem, fleet))
                .toList();
        final long urgent = countUnplanned(items);
        if (items.isEmpty()) {
            return new Verdict("ok", "Healthy", "Every chunk is healthy and in use, and there is free space.", items);
        }
        if (urgent == 0) {
            return new Verdict(
                    PLANNED_TONE,
                    "Planned work is under way",
                    "The cluster is available, and nothing else is wrong.",
                    items);
        }
        final String count = Text.count(urgent, "problem") + (urgent == 1 ? " needs" : " need") + " attention";
        return riskToData(items)
                .map(risk -> new Verdict(Level.ERROR.toString(), risk, count + '.', items))
                .orElseGet(() -> new Verdict(diagnosis.level().toString(), count, lead(diagnosis), items));
    }

    /** Returns the headline for the worst risk to data, if there is one. The findings are sorted by risk. */
    private static Optional<String> riskToData(final List<Item> items) {
        return items.stream()
                .map(item -> switch (item.code()) {
                    case DATA_LOST, SEGMENTS_GONE -> "Data is lost";
                    case DATA_UNREADABLE, SHARDS_DIFFER -> "Data cannot be read";
                    case DATA_AT_RISK -> "Data is on its last copy";
                    default -> "";
                })
                .filter(title -> !title.isEmpty())
                .findFirst();
    }

    /** Prepares the diagnosis of a past state. It has no hints, because their commands would act on today's cluster. */
    static Verdict ofPast(final Diagnosis diagnosis, final Fleet fleet) {
        final Verdict verdict = of(diagnosis, fleet);
        final long problems = countUnplanned(verdict.items);
        final String title;
        if (problems > 0) {
            title = riskToData(verdict.items).orElse(Text.count(problems, "problem"));
        } else {
            title = verdict.items.isEmpty() ? "No problem in the journal" : "Planned work";
        }
        return new Verdict(
                verdict.tone,
                title,
                "",
                verdict.items.stream().map(Item::withoutHint).toList());
    }

    private static long countUnplanned(final List<Item> items) {
        return items.stream().filter(item -> !item.tone().equals(PLANNED_TONE)).count();
    }

    /** Returns the sentence under the title. It claims only what one of the findings shows. */
    private static String lead(final Diagnosis diagnosis) {
        final Set<HealthCode> codes =
                diagnosis.findings().stream().map(Finding::code).collect(Collectors.toSet());
        if (diagnosis.level() == Level.ERROR) {
            return "Requests are refused now or will be soon, or data is at risk.";
        }
        if (codes.contains(HealthCode.NO_CHUNKS)) {
            return "The cluster cannot store data yet.";
        }
        if (codes.contains(HealthCode.RECOVERY_BLOCKED) || codes.contains(HealthCode.RECOVERY_STUCK)) {
            return "Some data has fewer copies than it should, and the rebuild is blocked.";
        }
        if (codes.contains(HealthCode.SEGMENT_MISSING)) {
            return "The cluster is available, but some data has fewer copies than it should.";
        }
        return "The cluster is available.";
    }

    Verdict withHeadline(final String otherTitle, final String otherLead) {
        return new Verdict(tone, otherTitle, capital(otherLead), items);
    }

    private static Item item(final Problem problem, final Fleet fleet) {
        final Finding finding = problem.cause();
        final List<Concern> concerns = Stream.concat(Stream.of(finding), problem.consequences().stream())
                .flatMap(each -> each.concerns().stream())
                .toList();
        final boolean isError = finding.level() == Level.ERROR;
        final boolean isPlanned = !isError && PLANNED.contains(finding.code());
        final List<AffectedComponent> places = AffectedComponent.of(finding.concerns(), fleet);
        return new Item(
                finding.code(),
                isPlanned ? PLANNED_TONE : finding.level().toString(),
                isPlanned ? "Planned" : isError ? "Error" : "Warning",
                capital(finding.summary()),
                Effects.of(finding),
                parts(finding),
                places.stream().limit(MAX_PLACES).toList(),
                Math.max(0, places.size() - MAX_PLACES),
                AffectedComponent.chunksOf(concerns, fleet),
                problem.consequences().stream()
                        .map(each -> new Consequence(each.code(), capital(each.summary())))
                        .toList());
    }

    /**
     * Splits a hint into text and commands. Component names are matched first and stay text, because a name may imitate
     * a command, as in {@code pool 'stowage em remove 1' needs}.
     */
    private static List<Part> parts(final Finding finding) {
        final String hint = finding.hint();
        final Stream<String> names = finding.concerns().stream()
                .map(Concern::name)
                .filter(name -> name.contains("'") && hint.contains(name))
                .map(Pattern::quote);
        final Matcher found = Pattern.compile(Stream.concat(names, Stream.of(OfferedCommand.PATTERN.pattern()))
                        .collect(Collectors.joining("|")))
                .matcher(hint);
        final List<Part> parts = new ArrayList<>();
        int from = 0;
        while (found.find()) {
            if (found.group(1) != null) {
                parts.add(Part.plain(hint.substring(from, found.start())));
                parts.add(Part.of(new OfferedCommand(found.group(1))));
                from = found.end();
            }
        }
        parts.add(Part.plain(hint.substring(from)));
        parts.set(0, Part.plain(capital(parts.getFirst().text())));
        return parts;
    }

    private static String capital(final String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
