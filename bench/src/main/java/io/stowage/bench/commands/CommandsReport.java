package io.stowage.bench.commands;

import com.fasterxml.jackson.annotation.JsonValue;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Map;

/** The median run time of each command in seconds. */
public record CommandsReport(@JsonValue Map<String, Double> medians) implements Report {
    @Override
    public void describe(final ReportText out) {
        out.table(List.copyOf(medians.entrySet()))
                .column("command", Map.Entry::getKey)
                .column("median", "%.2f s", Map.Entry::getValue);
    }
}
