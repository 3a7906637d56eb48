package io.stowage.sim.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Keeps the list in {@code docs/internals/simulation-faults.md} equal to the declared faults. To regenerate it:
 * {@code ./mvnw -pl sim test -Dtest=FaultPageTest -Dstowage.docs.update=true}.
 */
class FaultPageTest {
    private static final Path PAGE = Path.of("..", "docs", "internals", "simulation-faults.md");
    private static final String BEGIN = "<!-- list: begin -->\n";
    private static final String END = "<!-- list: end -->\n";

    @Test
    void shouldListTheDeclaredFaults() throws IOException {
        // given
        final String page = Files.readString(PAGE);
        final String before = page.substring(0, page.indexOf(BEGIN) + BEGIN.length());
        final String after = page.substring(page.indexOf(END));

        // when
        final String expected = before + list() + after;

        // then
        if (Boolean.getBoolean("stowage.docs.update")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readString(PAGE))
                .as("docs/internals/simulation-faults.md is out of date; see the comment of this test")
                .isEqualTo(expected);
    }

    private static String list() {
        final StringBuilder list =
                new StringBuilder("\n| fault | breaks | where | what is wrong |\n| --- | --- | --- | --- |\n");
        for (final Fault fault : MutationCheck.faults()) {
            list.append("| `").append(fault.name()).append("` | ").append(fault.invariant());
            list.append(" | `")
                    .append(fault.location())
                    .append("` | ")
                    .append(fault.description())
                    .append(" |\n");
        }
        return list.append('\n').toString();
    }
}
