package io.stowage.server.health;

import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.List;
import java.util.function.BiFunction;

/** Creates the findings for nodes whose location is not known, or is not the one that their daemon reports. */
final class LocationFindings {
    private LocationFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        add(
                findings,
                seen,
                TroubleKind.LOCATION_UNKNOWN,
                HealthCode.LOCATION_UNKNOWN,
                " without a known zone or rack",
                (_, _) -> "");
        add(
                findings,
                seen,
                TroubleKind.LOCATION_DIFFERS,
                HealthCode.LOCATION_DIFFERS,
                " whose daemon reports another location",
                LocationFindings::difference);
    }

    private static void add(
            final List<Finding> findings,
            final Observation seen,
            final TroubleKind kind,
            final HealthCode code,
            final String state,
            final BiFunction<NodeRow, TroubleRow, String> detail) {
        final List<TroubleRow> faults =
                seen.faults().stream().filter(fault -> fault.kind() == kind).toList();
        if (!faults.isEmpty()) {
            final List<Concern> nodes = faults.stream()
                    .map(fault -> {
                        final NodeRow node = seen.fleet().node(fault.subject());
                        return node == null
                                ? Concern.of("node", fault.subject(), "")
                                : new Concern("node", node.node(), node.name(), detail.apply(node, fault));
                    })
                    .toList();
            findings.add(Finding.of(code, Figures.count(faults.getFirst().found(), "node") + state, nodes));
        }
    }

    private static String difference(final NodeRow node, final TroubleRow fault) {
        return "is in " + node.zone() + '/' + node.rack() + (node.brick().isEmpty() ? "" : '/' + node.brick())
                + ", but its daemon reports " + (fault.text().isEmpty() ? "no location" : fault.text());
    }
}
