package io.stowage.scenario;

import io.stowage.engine.table.InvariantViolation;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a scenario line by line: one JSON reply a line, written and flushed before the next line is read.
 *
 * <p>A line is one of {@code {"command":...}}, {@code {"tick":ms}}, {@code {"restart":"log"}}, {@code {"verify":"sums"}},
 * {@code {"expect":{...}}} and {@code {"comment":"..."}}; empty lines are skipped. The first line that cannot be run, or whose expectation does not hold, ends the run with a
 * {@link ScenarioException}. Not thread-safe.
 */
public final class ScenarioRunner {
    static final long DEFAULT_STEP_MS = 1_000;
    static final long LONGEST_TICK_MS = 366L * 86_400_000;

    /** The most ticks that one line may generate: the longest duration at the default step. */
    private static final long MAX_TICKS = LONGEST_TICK_MS / DEFAULT_STEP_MS;

    /** The limit on JSON nesting. No valid line, including an expectation, is deeper than ten levels. */
    private static final int MAX_DEPTH = 32;

    /** The limit on JSON tokens in a line. The longest permitted list, of 16,384 items, needs half as many. */
    private static final long MAX_TOKENS = 1_000_000;

    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxTokenCount(MAX_TOKENS)
                            .build())
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Map<String, ScenarioCommand> COMMANDS = ScenarioCommand.all();

    /** Commands for which an identical consecutive line is sent as a duplicate, with the same correlation ID. */
    private static final Set<String> DELTAS = Set.of("spaceDelta", "updateProvision", "removeExtents");

    private static final Pattern ARRAY_OF_OBJECTS = Pattern.compile("\\s*\\[\\s*(\\{|$)");

    private final ScenarioTarget target;
    private final Exchange exchange;
    private @Nullable ObjectNode lastReply;
    private String lastText = "";
    private boolean isRepeatedLine;
    private int line;

    /**
     * Creates a runner.
     *
     * @param target answers the commands; the runner does not close it.
     */
    public ScenarioRunner(final ScenarioTarget target) {
        this.target = target;
        exchange = new Exchange(target);
    }

    /** Returns the permitted field names of each command, by command name. */
    public static Map<String, Set<String>> fieldsByCommand() {
        final Map<String, Set<String>> fields = new TreeMap<>();
        COMMANDS.forEach((name, command) -> fields.put(name, command.fields()));
        return fields;
    }

    /**
     * Runs all lines.
     *
     * @param replies receives the replies; flushed after every line.
     * @return the number of lines read, including empty ones.
     * @throws IOException if reading or writing fails.
     * @throws ScenarioException at the first invalid line or failed expectation.
     */
    public int run(final Reader scenario, final Writer replies) throws IOException {
        final BoundedLineReader lines = new BoundedLineReader(scenario);
        for (String text = lines.next(); text != null; text = lines.next()) {
            final String reply = runLine(text);
            if (!reply.isEmpty()) {
                replies.write(reply);
                replies.write('\n');
                replies.flush();
            }
        }
        return line;
    }

    /** Returns whether any line so far was not blank. */
    public boolean hasInput() {
        return !lastText.isEmpty();
    }

    /**
     * Runs {@code text} as the scenario's next line.
     *
     * @return its JSON reply, without a line feed; empty for a blank line.
     * @throws ScenarioException if the line is invalid, its expectation does not hold, or the engine fails its
     *     self-check.
     */
    public String runLine(final String text) {
        line++;
        if (text.isBlank()) {
            return "";
        }
        if (lastText.isEmpty() && ARRAY_OF_OBJECTS.matcher(text).lookingAt()) {
            throw new ScenarioException(
                    line, "the input is a JSON array; write one object per line, as \"jq -c '.[]'\" does");
        }
        if (text.strip().equals("{")) {
            throw new ScenarioException(
                    line, "the object spans several lines; write one object per line, as 'jq -c .' does");
        }
        isRepeatedLine = text.equals(lastText);
        lastText = text;
        try {
            return JSON.writeValueAsString(apply(parse(text)));
        } catch (final BadLine wrong) {
            throw new ScenarioException(line, wrong.text());
        } catch (final InvariantViolation broken) {
            throw new ScenarioException(line, "the engine failed its self-check: " + broken.getMessage());
        }
    }

    static JsonNode parse(final String text) {
        try {
            return JSON.readTree(text);
        } catch (final StreamConstraintsException tooMuch) {
            throw new BadLine("the line exceeds a limit: " + MAX_DEPTH + " levels of brackets, " + MAX_TOKENS
                    + " names and values, numbers of 1,000 digits");
        } catch (final JacksonException notJson) {
            final String why = notJson.getOriginalMessage()
                    .lines()
                    .findFirst()
                    .orElse("")
                    .replaceFirst(" \\([^(]*\\[Source: .*", "");
            final TokenStreamLocation place = notJson.getLocation();
            // The body of a request may have several lines.
            throw new BadLine("not JSON at " + (place.getLineNr() > 1 ? "line " + place.getLineNr() + ", " : "")
                    + "column " + place.getColumnNr() + ": " + why);
        }
    }

    private ObjectNode apply(final JsonNode json) {
        if (!json.isObject()) {
            throw new BadLine("a line must be a JSON object, found " + json);
        }
        if (json.has("command")) {
            lastReply = command(json);
            return lastReply;
        }
        if (json.has("tick")) {
            lastReply = tick(Fields.of(json, "", Set.of("tick", "step")));
            return lastReply;
        }
        if (json.has("restart")) {
            lastReply = restart(Fields.of(json, "", Set.of("restart")));
            return lastReply;
        }
        if (json.has("verify")) {
            lastReply = verify(Fields.of(json, "", Set.of("verify")));
            return lastReply;
        }
        if (json.has("expect")) {
            final Fields fields = Fields.of(json, "", Set.of("expect"));
            new Expectation(fields.required("expect")).check(lastReply, exchange);
            return JsonNodeFactory.instance.objectNode().put("expect", "ok");
        }
        if (json.has("comment")) {
            final Fields fields = Fields.of(json, "", Set.of("comment"));
            return JsonNodeFactory.instance.objectNode().put("comment", fields.text("comment"));
        }
        throw new BadLine("a line needs 'command', 'tick', 'restart', 'verify', 'expect' or 'comment', found " + json);
    }

    /** Looks up the command that a line names. Throws {@link BadLine} if it is unknown. */
    static ScenarioCommand commandOf(final JsonNode json) {
        final JsonNode name = json.get("command");
        final ScenarioCommand command = name.isString() ? COMMANDS.get(name.stringValue()) : null;
        if (command == null) {
            final String text = name.isString() ? "'" + name.stringValue() + "'" : name.toString();
            throw new BadLine("unknown command " + text
                    + (name.isString() ? NearestName.hint(name.stringValue(), COMMANDS.keySet()) : ""));
        }
        return command;
    }

    private ObjectNode command(final JsonNode json) {
        final ScenarioCommand command = commandOf(json);
        final Fields fields = Fields.of(json, "", command.fields());
        exchange.begin(fields, isRepeatedLine && DELTAS.contains(command.name()));
        return command.step().run(fields, exchange);
    }

    /**
     * Runs a {@code tick} line: advances the clock by its milliseconds, logging one tick per {@code step}, and returns
     * an OK reply with the new time. A step longer than the default simulates a server pause.
     */
    private ObjectNode tick(final Fields fields) {
        final long millis = fields.number("tick", 0, LONGEST_TICK_MS);
        final long stepMs = fields.number("step", 1, LONGEST_TICK_MS, DEFAULT_STEP_MS);
        if (millis / stepMs > MAX_TICKS) {
            throw new BadLine("field 'tick' means " + millis / stepMs + " ticks, and a line may have " + MAX_TICKS
                    + "; take a longer 'step'");
        }
        target.tick(millis, stepMs);
        return Exchange.syntheticReply(target).put("time", target.timestampMs());
    }

    /**
     * Runs a {@code restart} line: rebuilds the engine from the log or a snapshot and returns an OK reply. Throws
     * {@link BadLine} if the state differs afterwards.
     */
    private ObjectNode restart(final Fields fields) {
        final String from = fields.text("restart");
        if (!from.equals("log") && !from.equals("snapshot")) {
            throw fields.wrong("restart", "\"log\" or \"snapshot\"", fields.required("restart"));
        }
        final String fault = exchange.host("'restart'").restart(from.equals("snapshot"));
        if (!fault.isEmpty()) {
            throw new BadLine("not the same after a restart from the " + from + ": " + fault);
        }
        return Exchange.syntheticReply(target);
    }

    private ObjectNode verify(final Fields fields) {
        if (!"sums".equals(fields.text("verify"))) {
            throw fields.wrong("verify", "\"sums\"", fields.required("verify"));
        }
        exchange.host("'verify'").verify();
        return Exchange.syntheticReply(target);
    }
}
