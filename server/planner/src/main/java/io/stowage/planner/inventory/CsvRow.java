package io.stowage.planner.inventory;

import io.stowage.common.text.UserInput;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A table row in RFC 4180 format, with any separator.
 *
 * @param line the line on which the row begins, counted from 1.
 * @param cells the cell texts, without quotes, Markdown or surrounding spaces.
 */
record CsvRow(int line, List<String> cells) {
    /** Longer cells are truncated: they are remarks, or come from a file that is not a table. */
    private static final int MAX_CELL_LENGTH = 500;

    /** The maximum number of cells in a row; further cells are dropped. */
    static final int MAX_CELLS = 1_000;

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9./-]*+(?<![./-])");
    private static final Pattern LINK = Pattern.compile("\\[([^\\[\\]]++)]\\([^()]*+\\)");
    private static final Pattern MARKUP = Pattern.compile("\\*\\*|`|</?(?:b|i|em|strong|code)>|\\\\(?=[_*.#-])");
    private static final Pattern EMPHASIS = Pattern.compile("(?<!\\S)(\\*|_{1,3}+)(\\S.*?)\\1(?!\\S)");

    private static final Pattern EMPTY_CELL =
            Pattern.compile("(?i)[-\\p{Pd}?:=+ \\u2500-\\u257F]*|#?n/?a|null|nan|none|unknown");

    /** Returns whether a cell is blank, a rule, or a placeholder such as {@code n/a}. */
    static boolean isEmpty(final String cell) {
        return EMPTY_CELL.matcher(cell).matches();
    }

    /** Parses the first {@code maxRows} non-empty rows of a file. */
    static List<CsvRow> split(final InventoryFile file, final char separator, final int maxRows) {
        final String text = file.text() + '\n';
        final List<CsvRow> rows = new ArrayList<>();
        final List<String> cells = new ArrayList<>();
        final StringBuilder cell = new StringBuilder();
        boolean isQuoted = false;
        boolean isBlank = true;
        int line = 1;
        int first = 1;
        for (int i = 0; i < text.length() && rows.size() < maxRows; i++) {
            final char c = text.charAt(i);
            line += c == '\n' ? 1 : 0;
            if (c == '"' && isQuoted && text.charAt(i + 1) == '"') {
                cell.append(c);
                i++;
            } else if (c == '"' && (isQuoted || isBlank)) {
                isQuoted = !isQuoted;
                isBlank = false;
            } else if (isQuoted || (c != separator && c != '\n')) {
                if (cell.length() < MAX_CELL_LENGTH) {
                    cell.append(c == '\n' ? ' ' : c);
                }
                isBlank &= c == ' ';
            } else {
                if (cells.size() <= MAX_CELLS) {
                    cells.add(cell.isEmpty() ? "" : stripMarkup(cell.toString()));
                }
                cell.setLength(0);
                isBlank = true;
                if (c == '\n') {
                    if (cells.stream().anyMatch(each -> !each.isEmpty())) {
                        rows.add(new CsvRow(first, List.copyOf(cells)));
                    }
                    cells.clear();
                    first = line;
                }
            }
        }
        if (isQuoted) {
            rows.add(new CsvRow(first, List.of()));
        }
        return rows;
    }

    private static String stripMarkup(final String cell) {
        if (PLAIN.matcher(cell).matches()) {
            return cell;
        }
        final String text = MARKUP.matcher(
                        LINK.matcher(cell.replace("&nbsp;", " ").replaceAll("<br ?/?>", " "))
                                .replaceAll("$1"))
                .replaceAll("");
        return UserInput.value(EMPHASIS.matcher(text).replaceAll("$2").strip());
    }

    /** Returns whether the row has an unclosed quote, and so extends to the end of the file. */
    boolean isUnclosed() {
        return cells.isEmpty();
    }

    /** Returns a copy with other text in one of its cells. */
    CsvRow with(final int index, final String cell) {
        final List<String> changed = new ArrayList<>(cells);
        changed.set(index, cell);
        return new CsvRow(line, List.copyOf(changed));
    }

    /** Returns a cell, or an empty string if the index is out of range. */
    String cell(final int index) {
        return index >= 0 && index < cells.size() ? cells.get(index) : "";
    }
}
