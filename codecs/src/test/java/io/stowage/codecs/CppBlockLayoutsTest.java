package io.stowage.codecs;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.wire.FirstBlock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/**
 * Checks that the table by which the C++ clients validate frames matches the schema. {@code -Dstowage.cpp.update=true}
 * rewrites it.
 */
class CppBlockLayoutsTest {
    private static final Path TABLE = Path.of("..", "cpp", "src", "block_layouts.hpp");

    @Test
    void shouldMatchTheTableOfTheCppClient() throws Exception {
        final List<String> used = Files.readAllLines(Path.of("src/main/generators/cpp-messages.txt"));
        final StringBuilder rows = new StringBuilder();
        for (final Element message : new Schema().messages()) {
            final String name = message.getAttribute("name");
            if (used.contains(name)) {
                appendRows(rows, message, name + "Decoder", message.getAttribute("id"), 0);
            }
        }
        final String expected = """
                // Generated from the schema by CppBlockLayoutsTest. Do not edit.
                #ifndef STOWAGE_BLOCK_LAYOUTS_HPP
                #define STOWAGE_BLOCK_LAYOUTS_HPP

                #include <cstdint>

                namespace stowage {

                /// The root block of a message, or the entry of a group. A group follows the block that contains it.
                struct BlockLayout {
                    std::uint16_t templateId;
                    std::uint16_t depth;  ///< 0 for a root block.
                    std::uint16_t lengthByVersion[%d];
                };

                inline constexpr BlockLayout kBlockLayouts[] = {
                %s};

                }  // namespace stowage

                #endif
                """.formatted(MessageHeaderDecoder.SCHEMA_VERSION + 1, rows);
        if (Boolean.getBoolean("stowage.cpp.update")) {
            Files.writeString(TABLE, expected);
        }

        assertThat(TABLE).as("update it with -Dstowage.cpp.update=true").hasContent(expected);
    }

    private static void appendRows(
            final StringBuilder rows, final Element block, final String type, final String id, final int depth)
            throws ClassNotFoundException {
        final Class<?> decoder = Class.forName("io.stowage.codecs." + type);
        final String lengths = IntStream.rangeClosed(0, MessageHeaderDecoder.SCHEMA_VERSION)
                .mapToObj(version -> String.valueOf(FirstBlock.length(decoder, version)))
                .collect(Collectors.joining(", "));
        rows.append("    {%s, %d, {%s}},  // %s\n".formatted(id, depth, lengths, block.getAttribute("name")));
        for (final Element group : Schema.children(block, "group")) {
            final String name = group.getAttribute("name");
            assertThat(group.getAttribute("sinceVersion"))
                    .as("Frame::isWhole() would require the group %s of an older server too", name)
                    .isEmpty();
            final String nested = type + '$' + Character.toUpperCase(name.charAt(0)) + name.substring(1) + "Decoder";
            appendRows(rows, group, nested, id, depth + 1);
        }
    }
}
