package io.stowage.scenario;

/**
 * Signals an invalid scenario line or a failed expectation. The runner adds the line number. Input quoted in the
 * message is truncated.
 */
final class BadLine extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final int MAX_MESSAGE_CHARS = 400;
    private static final int MAX_VALUE_CHARS = 120;

    /**
     * The most characters of a reply to quote. It is higher than for messages, because one row of the space listing is
     * longer than any error message.
     */
    private static final int MAX_REPLY_CHARS = 1_000;

    private final String text;
    private String field = "";

    BadLine(final String text) {
        this(text, "");
    }

    /** Creates an error whose message ends with the unexpected reply. */
    BadLine(final String text, final Object reply) {
        super(truncate(text, MAX_MESSAGE_CHARS) + truncate(reply.toString(), MAX_REPLY_CHARS));
        this.text = String.valueOf(getMessage());
    }

    /** Creates an error for one field, given by its path, such as {@code rows[3].bytes}. */
    static BadLine ofField(final String path, final String fault) {
        return new BadLine("field '" + path + "' " + fault).at(path);
    }

    BadLine at(final String path) {
        field = brief(path);
        return this;
    }

    /** Returns the path of the invalid field, or an empty string if no single field is at fault. */
    String field() {
        return field;
    }

    String text() {
        return text;
    }

    /** Truncates a value for quoting in a message. */
    static String brief(final Object value) {
        return truncate(value.toString(), MAX_VALUE_CHARS);
    }

    private static String truncate(final String text, final int longest) {
        return text.length() <= longest ? text : text.substring(0, longest) + "...";
    }
}
