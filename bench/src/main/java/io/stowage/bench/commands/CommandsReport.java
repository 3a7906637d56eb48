package io.stowage.bench.commands;

import com.fasterxml.jackson.annotation.JsonValue;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.List;
import java.util.Map;

/** The median time of each command, seconds. */
public record CommandsReport(@JsonValue Map<String, Double> medians) implements Report {
    @Override
    public String text() {
        return Table.of(List.copyOf(medians.entrySet()))
                .column("command", Map.Entry::getKey)
                .column("median", "%.2f s", Map.Entry::getValue)
                .text();
    }
}
