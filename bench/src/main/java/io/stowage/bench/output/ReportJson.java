package io.stowage.bench.output;

import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes records as JSON. */
public final class ReportJson {
    static final JsonMapper MAPPER =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private ReportJson() {}

    /** Returns a value as indented JSON. */
    public static String text(final Object value) {
        return MAPPER.writeValueAsString(value);
    }
}
