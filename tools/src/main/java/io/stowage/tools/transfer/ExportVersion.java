package io.stowage.tools.transfer;

import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;

/** The version of an export's format. Its first line states it. */
enum ExportVersion {
    /** Has no line for its version. A setting that has its default counts as not set. */
    FIRST,
    /** Lists exactly the settings that were set. */
    SECOND;

    static final ExportVersion CURRENT = SECOND;
    static final String FIELD = "exportVersion";

    /** Returns the version that a line of the file states. Throws if this build does not know it. */
    static ExportVersion of(final JsonNode line, final Path file) {
        final int number = line.path(FIELD).asInt(0);
        if (number < 1 || number > values().length) {
            throw new ToolException(
                    file + " has the " + FIELD + ' ' + line.path(FIELD) + ", and this release reads 1 to "
                            + values().length + "; import it with the release that wrote it");
        }
        return values()[number - 1];
    }

    String line() {
        return Json.line(Json.object(FIELD, ordinal() + 1));
    }
}
