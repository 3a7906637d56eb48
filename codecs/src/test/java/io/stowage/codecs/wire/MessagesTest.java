package io.stowage.codecs.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.Signal;
import uk.co.real_logic.sbe.ir.Token;
import uk.co.real_logic.sbe.xml.IrGenerator;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

/** Tests that the messages and groups that {@link Messages} finds in the generated codecs match the schema. */
class MessagesTest {
    @Test
    void shouldFindEveryMessageAndItsGroupsInTheirOrder() throws Exception {
        // given
        final Ir ir = new IrGenerator()
                .generate(XmlSchemaParser.parse(
                        Messages.class.getResourceAsStream("/io/stowage/codecs/stowage-schema.xml"),
                        ParserOptions.DEFAULT));

        // when
        final Map<Integer, String> names = Messages.names();

        // then
        assertThat(names).hasSameSizeAs(ir.messages()).hasSizeGreaterThan(60);
        for (final List<Token> message : ir.messages()) {
            final String name = message.getFirst().name();
            assertThat(names).containsEntry(message.getFirst().id(), name);
            assertThat(groups(Messages.decoder(name))).isEqualTo(groups(message));
        }
    }

    /** Returns a decoder's nested groups in order, with "+Name" at the start of each and "-" at its end. */
    private static List<String> groups(final Class<?> decoder) {
        final List<String> names = new ArrayList<>();
        for (final Class<?> group : Messages.groups(decoder)) {
            names.add("+" + group.getSimpleName());
            names.addAll(groups(group));
            names.add("-");
        }
        return names;
    }

    private static List<String> groups(final List<Token> message) {
        final List<String> names = new ArrayList<>();
        for (final Token token : message) {
            if (token.signal() == Signal.BEGIN_GROUP) {
                names.add("+" + Character.toUpperCase(token.name().charAt(0))
                        + token.name().substring(1) + "Decoder");
            } else if (token.signal() == Signal.END_GROUP) {
                names.add("-");
            }
        }
        return names;
    }
}
