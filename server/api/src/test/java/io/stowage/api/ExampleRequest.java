package io.stowage.api;

import io.stowage.codecs.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A line of {@code operations.txt}. The requests succeed if they are sent to a new cluster in order. */
record ExampleRequest(String id, Role role, JsonNode fields) {
    static final Path FILE = Path.of("src/test/resources/io/stowage/api/operations.txt");

    static List<ExampleRequest> all(final OpenApiValidator description) throws IOException {
        return Files.readAllLines(FILE).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> parse(line, description))
                .toList();
    }

    private static ExampleRequest parse(final String line, final OpenApiValidator description) {
        final List<String> words = List.of(line.substring(0, line.indexOf(" {")).split(" "));
        final String id = words.getLast();
        final String role = words.size() > 1
                ? words.getFirst()
                : description.operation(id).json().at("/x-roles/0").stringValue();
        return new ExampleRequest(
                id, Role.valueOf(role), JsonMapper.shared().readTree(line.substring(line.indexOf('{'))));
    }
}
