package io.stowage.scenario;

import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.Tier;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks an {@code expect} line against the previous reply, or against the space of one chunk and tier. Unlisted fields
 * are ignored; lists must have the expected length. A number may be replaced by {@code {"atLeast":n}}, {@code
 * {"atMost":n}} or both. {@code {"not":{...}}} passes if the nested expectation fails.
 */
final class Expectation {
    private static final String CHUNK = "chunk";
    private static final String TIER = "tier";
    private static final String NOT = "not";
    private static final String AT_MOST = "atMost";
    private static final Set<String> BOUNDS = Set.of("atLeast", AT_MOST);
    private static final Set<String> SPACE_FIELDS = Shorthand.names(
            SchemaMessage.of(SpaceReplyDecoder.TEMPLATE_ID).body().groups().getFirst());

    private final JsonNode expected;

    Expectation(final JsonNode expected) {
        if (!expected.isObject() || expected.isEmpty()) {
            throw new BadLine("field 'expect' must be an object with what is expected, found " + expected);
        }
        this.expected = expected;
    }

    /** Throws {@link BadLine}, with the expected and actual values, if the expectation fails. */
    void check(final @Nullable ObjectNode lastReply, final Exchange exchange) {
        if (expected.has(NOT) && expected.size() == 1) {
            checkNot(expected.get(NOT), lastReply, exchange);
        } else if (expected.has(CHUNK) && expected.has(TIER)) {
            checkSpace(exchange);
        } else if (lastReply == null) {
            throw new BadLine("nothing can be expected before the first command");
        } else {
            compare("", expected, lastReply, lastReply);
        }
    }

    private static void checkNot(
            final JsonNode unexpected, final @Nullable ObjectNode lastReply, final Exchange exchange) {
        final Expectation wrong = new Expectation(unexpected);
        wrong.requireValid(lastReply);
        try {
            wrong.check(lastReply, exchange);
        } catch (final BadLine expectedFailure) {
            return;
        }
        throw new BadLine("expected anything but " + unexpected);
    }

    /** Rejects a malformed expectation, whose failure would otherwise satisfy a {@code not}. */
    private void requireValid(final @Nullable ObjectNode lastReply) {
        if (expected.has(NOT) && expected.size() == 1) {
            new Expectation(expected.get(NOT)).requireValid(lastReply);
        } else if (expected.has(CHUNK) && expected.has(TIER)) {
            final Fields fields = Fields.of(expected, "expect.not.", SPACE_FIELDS);
            fields.uint32(CHUNK);
            fields.oneOf(TIER, Tier.class);
            ReplyNames.check("expect.not", expected, MissingNode.getInstance());
        } else if (lastReply == null) {
            throw new BadLine("nothing can be expected before the first command");
        } else {
            // A refusal may lack the fields of the usual reply.
            ReplyNames.check(
                    "expect.not", expected, ReplyReader.isOk(lastReply) ? lastReply : MissingNode.getInstance());
        }
    }

    private void checkSpace(final Exchange exchange) {
        final Fields fields = Fields.of(expected, "expect.", SPACE_FIELDS);
        final int chunk = fields.uint32(CHUNK);
        final String tier = fields.oneOf(TIER, Tier.class).name();
        final ObjectNode space = SpecialCommands.space(exchange, fields, chunk);
        if (!ReplyReader.isOk(space)) {
            throw new BadLine("expected space of chunk " + chunk + ", found ", space);
        }
        for (final JsonNode row : space.get("rows")) {
            if (row.get(TIER).stringValue().equals(tier)) {
                compare("chunk " + chunk + " " + tier + " ", expected, row, row);
                return;
            }
        }
        requireAllZero(chunk, tier);
    }

    /**
     * Throws {@link BadLine} unless the {@code expect} line gives zero for every space figure. Used for a tier that is
     * neither offered nor in use, which the space listing omits.
     */
    private void requireAllZero(final int chunk, final String tier) {
        for (final Map.Entry<String, JsonNode> field : expected.properties()) {
            if (!field.getKey().equals(CHUNK) && !field.getKey().equals(TIER) && !isZero(field.getValue())) {
                throw new BadLine(
                        "expected space of chunk " + chunk + " " + tier + ", found none: it does not offer the tier");
            }
        }
    }

    private static boolean isZero(final JsonNode value) {
        return value.isNumber() && value.longValue() == 0;
    }

    private static void compare(
            final String path, final JsonNode expected, final @Nullable JsonNode found, final JsonNode whole) {
        if (found != null && expected.isObject() && found.isObject()) {
            final String prefix = path.isEmpty() || path.endsWith(" ") ? path : path + ".";
            for (final Map.Entry<String, JsonNode> field : expected.properties()) {
                compare(prefix + field.getKey(), field.getValue(), found.get(field.getKey()), whole);
            }
        } else if (found != null && expected.isArray() && found.isArray() && expected.size() == found.size()) {
            for (int i = 0; i < expected.size(); i++) {
                compare(path + "[" + i + "]", expected.get(i), found.get(i), whole);
            }
        } else if (found != null && isBound(expected)) {
            for (final Map.Entry<String, JsonNode> bound : expected.properties()) {
                if (!isWithin(bound.getKey(), bound.getValue(), found)) {
                    throw new BadLine(
                            "expected " + BadLine.brief(path) + " " + bound.getKey() + " " + bound.getValue()
                                    + ", found " + BadLine.brief(found) + " in ",
                            whole);
                }
            }
        } else if (found == null || !isSame(expected, found)) {
            throw new BadLine(
                    "expected " + BadLine.brief(path) + " " + BadLine.brief(expected) + ", found "
                            + (found == null ? "none" : BadLine.brief(found)) + " in ",
                    whole);
        }
    }

    /** Returns whether the expected value is a range, such as {@code {"atLeast":1,"atMost":5}}. */
    static boolean isBound(final JsonNode expected) {
        return expected.isObject()
                && !expected.isEmpty()
                && expected.properties().stream()
                        .allMatch(bound -> BOUNDS.contains(bound.getKey())
                                && bound.getValue().isIntegralNumber());
    }

    private static boolean isWithin(final String bound, final JsonNode limit, final JsonNode found) {
        if (!found.isIntegralNumber()) {
            return false;
        }
        final int order = found.bigIntegerValue().compareTo(limit.bigIntegerValue());
        return bound.equals(AT_MOST) ? order <= 0 : order >= 0;
    }

    private static boolean isSame(final JsonNode expected, final JsonNode found) {
        if (expected.isIntegralNumber() && found.isIntegralNumber()) {
            return expected.bigIntegerValue().equals(found.bigIntegerValue());
        }
        return expected.equals(found);
    }
}
