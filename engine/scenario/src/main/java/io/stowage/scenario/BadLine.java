package io.stowage.scenario;

/** What is wrong with the line at hand; the runner adds its number. What stood there is said again as far as it is short. */
final class BadLine extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final int LONGEST = 400;
    private static final int LONGEST_VALUE = 120;

    /** A row of the space view is longer than any message. */
    private static final int LONGEST_REPLY = 1_000;

    private final String text;
    private String field = "";

    BadLine(final String text) {
        this(text, "");
    }

    /** With the reply that was not as expected. */
    BadLine(final String text, final Object reply) {
        super(cut(text, LONGEST) + cut(reply.toString(), LONGEST_REPLY));
        this.text = String.valueOf(getMessage());
    }

    /** A fault of one field, given by its path, as in {@code rows[3].bytes}. */
    static BadLine ofField(final String path, final String fault) {
        return new BadLine("field '" + path + "' " + fault).at(path);
    }

    BadLine at(final String path) {
        field = brief(path);
        return this;
    }

    /** Empty if no single field is at fault. */
    String field() {
        return field;
    }

    String text() {
        return text;
    }

    /** A value to be repeated in the middle of a message. */
    static String brief(final Object value) {
        return cut(value.toString(), LONGEST_VALUE);
    }

    private static String cut(final String text, final int longest) {
        return text.length() <= longest ? text : text.substring(0, longest) + "...";
    }
}
