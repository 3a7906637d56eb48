package io.stowage.planner.inventory;

import io.stowage.common.text.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A row of a table as RFC 4180 has it, with any separator.
 *
 * @param line  on which it begins, from 1.
 * @param cells without quotes or Markdown, and without blanks around them.
 */
record CsvRow(int line, List<String> cells) {
    /** A longer cell is a remark, or of a file that is no table; its rest is dropped. */
    private static final int MAX_CELL_LENGTH = 500;

    /** Further cells of a row are dropped. */
    static final int MAX_CELLS = 1_000;

    private static final Pattern LINK = Pattern.compile("\\[([^\\[\\]]++)]\\([^()]*+\\)");
    private static final Pattern MARKUP = Pattern.compile("\\*\\*|`|</?(?:b|i|em|strong|code|br ?/?)>|\\\\(?=[_*.#-])");
    private static final Pattern EMPHASIS = Pattern.compile("(?<!\\S)(\\*|_{1,3}+)(\\S.*?)\\1(?!\\S)");

    /** The first rows of a file that are not empty. */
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
                    cells.add(cell.isEmpty() ? "" : plain(cell.toString()));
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

    private static String plain(final String cell) {
        final String text = MARKUP.matcher(
                        LINK.matcher(cell.replace("&nbsp;", " ")).replaceAll("$1"))
                .replaceAll("");
        return Typed.value(EMPHASIS.matcher(text).replaceAll("$2").strip());
    }

    /** Whether a quote opens in it that never closes, so that it swallows the rest of the file. */
    boolean isUnclosed() {
        return cells.isEmpty();
    }

    /** Empty where the row is shorter, or the index below 0. */
    String cell(final int index) {
        return index >= 0 && index < cells.size() ? cells.get(index) : "";
    }
}
