package io.stowage.tools.plan;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.tools.ToolException;
import java.time.Instant;
import java.util.List;

/** The what-ifs of {@code plan}, asked without a command line. Each is the words of the option of its name; empty: not asked. */
public record WhatIf(String add, String drain, String lose, String grow) {
    /**
     * What {@code plan --json} prints. The state is only read.
     *
     * @throws ToolException where the words are not understood.
     */
    public Object answer(final BlockingQueries state) {
        final WhatIfOptions options = new WhatIfOptions();
        options.additions = told(add);
        options.drains = told(drain);
        options.losses = told(lose);
        options.growth = grow.isBlank() ? null : grow.strip();
        options.balances = !options.isAsked();
        try (Sandbox sandbox = StateCopy.ofServer(state)) {
            return Plan.page(sandbox, Understood.of("this server", sandbox, null), options, Instant.now())
                    .json();
        }
    }

    private static List<String> told(final String words) {
        return words.isBlank() ? List.of() : List.of(words.strip());
    }
}
