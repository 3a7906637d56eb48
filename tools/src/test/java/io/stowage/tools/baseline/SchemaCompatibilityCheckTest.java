package io.stowage.tools.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which schema changes the compatibility check allows, and which it reports as breaking. */
class SchemaCompatibilityCheckTest {
    private static final String MESSAGE = "<sbe:message name=\"RemoveNode\" id=\"22\"";
    private static final String END_OF_PREVIOUS_MESSAGE = "  </sbe:message>\n\n  " + MESSAGE;
    private static final String VERSION_98 = "id=\"5707\" version=\"98\"";

    private final String released;

    SchemaCompatibilityCheckTest() throws IOException {
        released = Files.readString(BaselineTest.SCHEMA).replaceFirst("id=\"5707\" version=\"\\d+\"", VERSION_98);
    }

    @Test
    void shouldAllowNewMessagesAndFieldsAtTheEnd() {
        final String field = "<field name=\"row\" id=\"6\" type=\"uint32\" sinceVersion=\"99\" description=\"Row\"/>\n";
        final String message = "<sbe:message name=\"Blink\" id=\"4900\" sinceVersion=\"99\" description=\"Blinks\">"
                + "<field name=\"header\" id=\"1\" type=\"CommandHeader\"/></sbe:message>\n";

        assertThat(breakingChanges(END_OF_PREVIOUS_MESSAGE, field + "</sbe:message>\n" + message + MESSAGE))
                .isEmpty();
    }

    @Test
    void shouldAllowNewFieldsBeforeVarDataButNoNewVarData() {
        final String text = "    <data name=\"detail\" id=\"11\" type=\"varStringEncoding\"";
        final String field =
                "    <field name=\"row\" id=\"60\" type=\"uint32\" sinceVersion=\"99\" description=\"Row\"/>\n";
        final String other = "    <data name=\"more\" id=\"61\" type=\"varStringEncoding\" sinceVersion=\"99\"/>\n";

        assertThat(breakingChanges(text, field + text)).isEmpty();
        assertThat(breakingChanges(text, other + text)).hasSize(1);
    }

    @Test
    void shouldRequireSinceVersionOnNewFields() {
        final String field = "<field name=\"row\" id=\"6\" type=\"uint32\" description=\"Row\"/>\n";

        assertThat(breakingChanges(END_OF_PREVIOUS_MESSAGE, field + END_OF_PREVIOUS_MESSAGE))
                .containsExactly("message MoveNode, field row is new, but does not say so; give it sinceVersion=\"99\""
                        + " and raise the schema's version to that");
    }

    @Test
    void shouldRejectAReusedMessageId() {
        assertThat(breakingChanges(MESSAGE, "<sbe:message name=\"ForgetNode\" id=\"22\""))
                .containsExactly(
                        "message RemoveNode is gone", "message id 22 was 'RemoveNode', and is now 'ForgetNode'");
    }

    private List<String> breakingChanges(final String before, final String after) {
        assertThat(released).contains(before);
        final String current = released.replace(before, after).replace(VERSION_98, VERSION_98.replace("98", "99"));
        return SchemaCompatibilityCheck.breakingChanges(released, current).stream()
                .map(BreakingChange::toString)
                .toList();
    }
}
