package io.stowage.tools.kubernetes;

import java.io.IOException;
import tools.jackson.databind.JsonNode;

/** Prints labels of a Kubernetes node, one on each line. The Helm chart's agents need them, and the downward API lacks them. */
final class NodeLabels {
    private NodeLabels() {}

    /** Takes the node's name, and the labels' keys. */
    public static void main(final String[] args) throws IOException, InterruptedException {
        final JsonNode labels = KubernetesApi.node(args[0]).at("/metadata/labels");
        for (int i = 1; i < args.length; i++) {
            final String value = labels.path(args[i]).asString("");
            if (value.isEmpty()) {
                System.err.println("a label is missing; run: kubectl label node " + args[0] + ' ' + args[i] + "=VALUE");
                System.exit(1);
            }
            System.out.println(value);
        }
    }
}
