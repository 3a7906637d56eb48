package io.stowage.tools.explain;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.common.explain.ChoiceExplanation;
import io.stowage.common.explain.Phrases;
import io.stowage.common.explain.RefusalExplanation;
import io.stowage.common.explain.Remedies;
import io.stowage.common.explain.SurvivalExplanation;
import io.stowage.common.text.Text;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.explain.Explanation.Asked;
import io.stowage.engine.explain.Explanation.Candidate;
import io.stowage.engine.explain.Explanation.Extent;
import io.stowage.engine.explain.Explanation.Funnel;
import io.stowage.engine.explain.Explanation.Headroom;
import io.stowage.engine.explain.Explanation.Item;
import io.stowage.engine.explain.Explanation.Segment;
import io.stowage.engine.explain.Explanation.Slots;
import io.stowage.engine.explain.Explanation.Survival;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats the explanation of a placement decision as text for operators. */
final class ExplanationText {
    private static final int WIDTH = 112;
    private static final int MAX_ROWS = 20;
    static final long NO_EXTENT = -1;

    private final Explanation explanation;
    private final int number;
    private final long extent;
    private final List<Remedies.Remedy> remedies;
    private final List<String> lines = new ArrayList<>();

    private ExplanationText(
            final Explanation explanation, final int number, final long extent, final List<Remedies.Remedy> remedies) {
        this.explanation = explanation;
        this.number = number;
        this.extent = extent;
        this.remedies = remedies;
    }

    /**
     * Returns the text of an explanation.
     *
     * @param number the index of the item to show in detail, from 0.
     * @param extent the index of its extent to show in detail, from 0, or {@link #NO_EXTENT} for the default.
     */
    static String of(
            final Explanation explanation, final int number, final long extent, final List<Remedies.Remedy> remedies) {
        final ExplanationText text = new ExplanationText(explanation, number, extent, remedies);
        text.write();
        return String.join("\n", text.lines);
    }

    private void write() {
        line(
                "request   ",
                "extent manager " + explanation.em() + " under version " + explanation.version() + ", position "
                        + explanation.position() + ", " + Instant.ofEpochMilli(explanation.timestampMs()));
        final List<Item> items = explanation.items();
        if (items.isEmpty()) {
            line(
                    "result    ",
                    RefusalExplanation.code(explanation.result(), explanation.reason()) + ": "
                            + RefusalExplanation.ofWholeRequest(explanation));
            return;
        }
        if (items.size() > 1) {
            line(
                    "result    ",
                    explanation.result() + ": " + Text.count(items.size(), "item") + "; this is item " + (number + 1)
                            + ", --item N shows another");
            lines.add("");
            lines.add(itemTable(items));
            lines.add("");
        }
        writeItem(items.get(number));
    }

    private String itemTable(final List<Item> items) {
        record ItemRow(int number, Item item) {}
        final List<ItemRow> rows = new ArrayList<>();
        for (int i = 0; i < items.size() && i < MAX_ROWS; i++) {
            rows.add(new ItemRow(i + 1, items.get(i)));
        }
        final String table = Table.of(
                rows,
                List.of(
                        Column.figure("ITEM", ItemRow::number),
                        Column.word("RESULT", row -> row.item().result()),
                        Column.figure(
                                "EXTENTS",
                                row -> row.item().granted() + " of "
                                        + row.item().asked().extents()),
                        Column.word("ASKED", row -> brief(row.item().asked()))),
                false);
        return items.size() <= MAX_ROWS ? table : table + "\n(" + (items.size() - MAX_ROWS) + " more)";
    }

    private String brief(final Asked requested) {
        final String words = Phrases.describeRequest(explanation, requested);
        return words.length() <= 84 ? words : words.substring(0, 81) + "...";
    }

    private void writeItem(final Item item) {
        line("asked     ", Phrases.describeRequest(explanation, item.asked()));
        line("result    ", result(item));
        final Funnel funnel = item.funnel();
        if (funnel != null) {
            line("chunks    ", funnel(item, funnel) + slots(item.slots()));
            writeHeadroom(item.headroom());
        }
        writeRule(item);
        if (item.result() != ResultCode.OK) {
            String lead = "missing   ";
            for (final String sentence : RefusalExplanation.of(explanation, item)) {
                line(lead, sentence);
                lead = "          ";
            }
            writeRemedies(item);
        }
        writeExtents(item);
        if (!item.sources().isEmpty()) {
            lines.add("");
            line("sources   ", "to read from, best first: " + Phrases.chunks(item.sources()));
        }
    }

    private String result(final Item item) {
        final long requested = item.asked().extents();
        // The limit on moving data up to the PERFORMANCE tier refuses an extent before placement, so the trace lacks
        // that extent.
        final int tried = item.extents().size() + (item.reason() == Reason.ELEVATE_LOAD_EXCEEDED ? 1 : 0);
        return switch (item.result()) {
            case OK -> "OK: granted" + (requested == 1 ? "" : ", all " + Text.count(requested, "extent"));
            case PARTIAL -> "PARTIAL: " + item.granted() + " of " + Text.count(requested, "extent") + " granted";
            default ->
                RefusalExplanation.code(item.result(), item.reason()) + ": nothing was granted"
                        + (tried > 1 ? ", because extent " + tried + " of " + requested + " did not fit" : "");
        };
    }

    private String funnel(final Item item, final Funnel f) {
        final Asked requested = item.asked();
        final String separate = SurvivalExplanation.of(item) == null
                ? " neither excluded nor on a host of the extent"
                : " that the request and the rule allow";
        return Text.count(f.registered()) + " registered, " + Text.count(f.inPool()) + " in the pool, "
                + Text.count(f.inUse()) + " in use, " + Text.count(f.healthy()) + " healthy, "
                + Text.count(f.notIsolated()) + " not isolated, " + Text.count(f.tier()) + " with the tier, "
                + Text.count(f.space()) + " with space for " + Text.bytes(requested.segmentBytes())
                + (f.spread() == f.space() ? "" : ", " + Text.count(f.spread()) + separate)
                + (f.spread() == 0
                        ? ""
                        : ": on " + Text.count(f.nodes(), "node") + " in " + Text.count(f.racks(), "rack") + " in "
                                + Text.count(f.zones(), "zone"));
    }

    private static String slots(final @Nullable Slots slots) {
        return slots == null || slots.free() == Slots.NOT_ASKED
                ? ""
                : "; " + Text.count(slots.free()) + " of these with a free slot, " + Text.count(slots.reachable())
                        + " of these reachable from a source chunk";
    }

    private void writeHeadroom(final @Nullable Headroom headroom) {
        if (headroom != null && headroom.keptBytes() > 0) {
            line(
                    "headroom  ",
                    "new data may use " + Text.bytes(headroom.leftBytes()) + ", leaving "
                            + Text.bytes(headroom.keptBytes()) + " for rebuilds" + Phrases.loss(headroom));
        }
    }

    /** Describes the rule for the extent that is shown in full or, if the item was refused, for the one that failed. */
    private void writeRule(final Item item) {
        final Survival survival =
                item.result() == ResultCode.OK && !item.extents().isEmpty()
                        ? item.extents().get(shownExtent(item)).survival()
                        : SurvivalExplanation.of(item);
        if (survival != null) {
            line("rule      ", SurvivalExplanation.rule(survival));
        }
    }

    private int shownExtent(final Item item) {
        return extent < item.extents().size() ? (int) Math.max(0, extent) : 0;
    }

    private void writeRemedies(final Item item) {
        String lead = "remedy    ";
        for (final Remedies.Remedy remedy : remedies) {
            line(lead, remedy.text() + (remedy.command().isEmpty() ? "" : ": " + remedy.command()));
            lead = "       or ";
        }
        if (remedies.isEmpty() && Remedies.mayHelp(item)) {
            line(lead, "none of the changes that were tried makes the request fit");
        } else if (!remedies.isEmpty()) {
            line(
                    "          ",
                    "(each was tested on a copy of the state at this position, and the request was granted)");
        }
    }

    private void writeExtents(final Item item) {
        final List<Extent> all = item.extents();
        if (all.isEmpty()) {
            return;
        }
        final boolean isGranted = item.granted() > 0;
        if (isGranted || extent != NO_EXTENT) {
            final int shown = shownExtent(item);
            writeExtent(item, all.get(shown), shown);
        }
        if (!isGranted) {
            writeTried(all);
        } else if (all.size() > 1) {
            lines.add("");
            lines.add(extentTable(item));
        }
    }

    /** Describes the chunks that a refused item had found before it failed. */
    private void writeTried(final List<Extent> all) {
        lines.add("");
        if (all.size() > 1) {
            line(
                    "tried     ",
                    (all.size() == 2 ? "extent 1" : "extents 1 to " + (all.size() - 1))
                            + " found chunks, which were released");
        }
        line(
                all.size() > 1 ? "          " : "tried     ",
                "extent " + all.size() + " found " + foundChunks(all.getLast()) + "; --extent " + all.size()
                        + " shows why");
    }

    private static String foundChunks(final Extent extent) {
        final List<String> chunks = extent.segments().stream()
                .map(Segment::chosen)
                .filter(Objects::nonNull)
                .map(chosen -> String.valueOf(chosen.place().chunk()))
                .toList();
        if (chunks.isEmpty()) {
            return "no chunk";
        }
        return (chunks.size() < extent.segments().size() ? "only " : "")
                + (chunks.size() == 1 ? "chunk " : "chunks ")
                + String.join(", ", chunks);
    }

    private String extentTable(final Item item) {
        record ExtentRow(int number, String chunks, String outcome) {}
        final List<ExtentRow> rows = new ArrayList<>();
        for (int i = 0; i < item.extents().size() && i < MAX_ROWS; i++) {
            rows.add(new ExtentRow(i + 1, chunksOf(item.extents().get(i)), outcome(item, i)));
        }
        final String table = Table.of(
                rows,
                List.of(
                        Column.figure("EXTENT", ExtentRow::number),
                        Column.word("CHUNKS", ExtentRow::chunks),
                        Column.word("", ExtentRow::outcome)),
                false);
        return table
                + (item.extents().size() > MAX_ROWS ? "\n(" + (item.extents().size() - MAX_ROWS) + " more)" : "")
                + "\n--extent K shows another one in full";
    }

    private static String chunksOf(final Extent extent) {
        final List<String> chunks = new ArrayList<>();
        for (final Segment segment : extent.segments()) {
            final Candidate chosen = segment.chosen();
            chunks.add(chosen == null ? "-" : String.valueOf(chosen.place().chunk()));
        }
        return String.join(" ", chunks);
    }

    private static String outcome(final Item item, final int i) {
        return i < item.granted() ? "" : "did not fit, released";
    }

    private void writeExtent(final Item item, final Extent shown, final int index) {
        if (item.extents().size() > 1) {
            lines.add("");
            lines.add("extent " + (index + 1));
        }
        for (int i = 0; i < shown.segments().size(); i++) {
            lines.add("");
            writeSegment(item, shown.segments().get(i), i);
        }
    }

    private void writeSegment(final Item item, final Segment segment, final int index) {
        final boolean isReposition = explanation.reposition() != null;
        final String lead = isReposition ? "destination  " : "segment " + (index + 1) + "  ";
        final Candidate chosen = segment.chosen();
        if (chosen == null) {
            line(lead, "no chunk is left");
            return;
        }
        line(
                lead,
                "chunk " + chosen.place().chunk() + ": "
                        + ChoiceExplanation.of(explanation, item, segment, index == 0));
        final List<Row> rows = new ArrayList<>();
        rows.add(new Row(item.granted() > 0 ? "chosen" : "found", chosen));
        ChoiceExplanation.losers(segment).forEach(each -> rows.add(new Row("sampled", each)));
        segment.others().forEach(each -> rows.add(new Row("not sampled", each)));
        lines.add(candidateTable(rows));
        final int unlisted = segment.groupSize() - rows.size();
        if (unlisted > 0 && !segment.others().isEmpty()) {
            lines.add("             and " + Text.count(unlisted) + " more that were not sampled");
        }
    }

    /** A candidate chunk, labelled with whether it was chosen, only sampled, or not sampled. */
    private record Row(String what, Candidate candidate) {}

    private static String candidateTable(final List<Row> rows) {
        final int decimals = Phrases.decimals(
                rows.stream().map(row -> row.candidate().load()).toList());
        final boolean hasRunning = rows.stream().anyMatch(row -> row.candidate().running() > 0);
        final List<Column<Row>> columns = new ArrayList<>(List.of(
                Column.word("  ", row -> "  "),
                Column.word("", Row::what),
                Column.figure("CHUNK", row -> row.candidate().place().chunk()),
                Column.word("NODE", row -> row.candidate().place().nodeName()),
                Column.word("IP", row -> row.candidate().place().ip()),
                Column.word("RACK", row -> row.candidate().place().rack()),
                Column.word("ZONE", row -> row.candidate().place().zone()),
                Column.figure(
                        "CAPACITY", row -> Text.bytes(row.candidate().place().capacityBytes())),
                Column.figure("LOAD", row -> Phrases.load(row.candidate().load(), decimals)),
                Column.figure("FREE", row -> Text.bytes(row.candidate().roomBytes()))));
        if (hasRunning) {
            columns.add(Column.figure("RUNNING", row -> row.candidate().running()));
        }
        return Table.of(rows, columns, false);
    }

    private void line(final String lead, final String text) {
        lines.add(Text.wrap(lead, text, WIDTH));
    }
}
