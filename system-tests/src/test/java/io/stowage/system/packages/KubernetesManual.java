package io.stowage.system.packages;

import io.stowage.tools.cli.Version;
import java.io.IOException;

/** The manual's pages about the Helm chart, with their commands adapted to a {@link KubernetesNode}. */
enum KubernetesManual {
    OPERATING("operating/kubernetes.md"),
    REFERENCE("reference/chart.md");

    private final String page;

    KubernetesManual(final String page) {
        this.page = page;
    }

    /** Returns the first code block below a heading. */
    String commands(final String heading) throws IOException {
        return Manual.codeBlock(page, heading)
                .replaceAll("(?<=stowage-)\\d+\\.\\d+\\.\\d+", Version.text())
                .replace("registry.example.org", "localhost")
                .replace("NAMESPACE", "storage")
                .replace("NODE", "node");
    }
}
