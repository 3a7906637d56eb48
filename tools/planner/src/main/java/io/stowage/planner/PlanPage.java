package io.stowage.planner;

import io.stowage.common.text.Json;
import io.stowage.common.text.Look;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The output of {@code plan}: a summary of the input, followed by the current state of each pool. */
record PlanPage(Understood understood, List<PoolFigures> today) implements Page {
    private static final int MIN_WIDTH = 40;
    private static final int MAX_WIDTH = 120;

    static int width(final Look look) {
        return Math.clamp(look.width(), MIN_WIDTH, MAX_WIDTH);
    }

    @Override
    public Map<String, @Nullable Object> json() {
        return Json.object(
                "understood", understood.json(),
                "today", today.stream().map(this::json).toList());
    }

    private Map<String, @Nullable Object> json(final PoolFigures pool) {
        final Map<String, @Nullable Object> json = pool.json(understood.redundancy());
        json.put("cephMaxAvailBytes", understood.maxAvailBytes().get(pool.room().name()));
        return json;
    }

    @Override
    public String text(final Look look) {
        final int width = width(look);
        final List<String> lines = new ArrayList<>(List.of("Input"));
        lines.addAll(understood.lines(width));
        lines.add("");
        lines.add("Today" + understood.caveat());
        understood.warnings().forEach(warning -> lines.add(Text.wrap("  ! ", warning, width)));
        if (today.isEmpty()) {
            lines.add("  no disk has reported its size yet");
        }
        today.forEach(pool -> lines.addAll(PoolWords.of(pool, understood, width)));
        return String.join("\n", lines);
    }
}
