package io.stowage.tools.client;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.AccessQueries;
import io.stowage.client.blocking.internal.ClientRow;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.RevocationKind;
import io.stowage.codecs.Role;
import io.stowage.common.text.Json;
import io.stowage.server.health.Figures;
import io.stowage.server.session.ClientOrigin;
import io.stowage.server.session.Revocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A recently connected client that a revocation locks out, and how it gets access again.
 *
 * @param node for a storage daemon, the node whose data address it connects from; null if there is none.
 */
record AffectedClient(ClientRow row, @Nullable NodeRow node, RevocationKind cause) {
    static List<AffectedClient> list(final BlockingOperator operator, final Revocation revocation) {
        final List<ClientRow> rows = new AccessQueries(operator)
                .clients().stream()
                        .filter(row -> revocation.covers(row.credential(), row.name(), row.key()))
                        .toList();
        final Map<String, NodeRow> nodes = new HashMap<>();
        if (rows.stream().anyMatch(row -> row.role() == Role.CHUNK)) {
            operator.nodes().forEach(node -> nodes.put(ClientOrigin.canonical(node.dataIp()), node));
        }
        return rows.stream()
                .map(row -> new AffectedClient(
                        row,
                        row.role() == Role.CHUNK ? nodes.get(ClientOrigin.canonical(row.address())) : null,
                        revocation.kind()))
                .toList();
    }

    /** Returns a description such as {@code CHUNK at 10.0.0.5 (address of node n5, role secret)}. */
    String name() {
        return row.role()
                + (row.address().isEmpty() ? "" : " at " + row.address())
                + " ("
                + (node == null ? "" : "address of node " + node.name() + ", ")
                + credential()
                + ')';
    }

    /** Returns the name, and the remedy on indented lines below it. */
    String text() {
        return name() + ", last seen " + Figures.duration(row.idleMs()) + " ago\n  " + String.join("\n  ", remedy());
    }

    Map<String, @Nullable Object> json() {
        return Json.with("name", row.name())
                .with("role", row.role())
                .with("credential", row.credential())
                .with("address", row.address())
                .with("remedy", String.join(" ", remedy()));
    }

    /** A certificate shows that the client uses TLS. For the others, the server does not report the transport. */
    boolean hasCertificate() {
        return row.credential() == CredentialKind.NAMED_CERTIFICATE
                || row.credential() == CredentialKind.SHARED_CERTIFICATE;
    }

    private String credential() {
        if (hasCertificate()) {
            return row.name().isEmpty() ? "certificate without a name" : "certificate '" + row.name() + "'";
        }
        return row.credential() == CredentialKind.NONE ? "no known credentials" : "role secret";
    }

    private List<String> remedy() {
        final List<String> steps = new ArrayList<>();
        steps.add("To give it access, run 'stowage client issue "
                + (cause == RevocationKind.SHARED ? "NAME" : "NEW-NAME") + " --role " + roleAndScope()
                + "' on the output of 'init', and restart it with those files.");
        if (hasCertificate()) {
            return steps;
        }
        if (row.role() == Role.CHUNK) {
            steps.add("If it uses datagrams or Aeron, it must also switch to TLS: they cannot carry a certificate.");
            steps.add("'stowage agent' switches by itself. A Java daemon needs a 'tls:' channel and a TlsConnector.");
            steps.add("A C++ daemon must be built with Stowage::tls (SDK 0.7 or later) and call makeTlsConnector().");
        } else {
            steps.add("If it uses Aeron, it must also switch to a 'tls:' channel: Aeron cannot carry a certificate.");
        }
        if (row.role() == Role.OPERATOR) {
            steps.add("Commands that run with a server's data directory need no change.");
        }
        return steps;
    }

    private String roleAndScope() {
        return switch (row.role()) {
            case CHUNK -> "agent --node " + (node == null ? "DATA-IP" : node.dataIp());
            case EXTENT_MANAGER -> "extent-manager --em IDS";
            default -> row.role().name().toLowerCase(Locale.ROOT).replace('_', '-');
        };
    }
}
