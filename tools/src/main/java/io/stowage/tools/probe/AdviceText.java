package io.stowage.tools.probe;

import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Formats tuning advice, with the recommended changes first. Commands are never wrapped, so that they can be copied.
 */
final class AdviceText {
    private static final int WIDTH_MIN = 60;

    private AdviceText() {}

    /**
     * Returns the advice as text.
     *
     * @param settings the source of the server's settings, for the heading.
     */
    static String of(final List<Advice> advice, final String settings, final OutputStyle style) {
        final int width = Math.max(WIDTH_MIN, style.width());
        final List<String> lines = new ArrayList<>(List.of("advice for a server with " + settings));
        for (final Advice each : advice.stream()
                .sorted(Comparator.comparing(one -> one.verdict() != Advice.Verdict.CHANGE))
                .toList()) {
            lines.add(
                    Text.wrap(lead(each.verdict().name().toLowerCase(Locale.ROOT), each.topic()), each.found(), width));
            if (!each.cost().isEmpty()) {
                lines.add(Text.wrap(lead("", "  costs"), each.cost(), width));
            }
            each.remedy().forEach(step -> lines.add(lead("", "  fix") + step));
        }
        return String.join("\n", lines);
    }

    private static String lead(final String verdict, final String topic) {
        return String.format(Locale.ROOT, " %-8s %-14s ", verdict, topic);
    }
}
