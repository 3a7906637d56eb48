package io.stowage.server.health;

import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.TroubleKind;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Creates the findings for expiring certificates, and for certificates or secrets that cannot be reloaded. A fault's
 * subject is the member ID plus one, or 0 for a standalone server.
 */
final class CredentialFindings {
    private CredentialFindings() {}

    static void add(final List<Finding> findings, final List<TroubleRow> faults) {
        final List<TroubleRow> failed = ofKind(faults, TroubleKind.RELOAD_FAILED);
        if (!failed.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.RELOAD_FAILED,
                    (failed.getFirst().subject() == 0
                                    ? "the server cannot reload " + files(failed.getFirst())
                                    : Figures.count(failed.size(), "member") + " cannot reload changed files")
                            + "; the previous contents remain in use",
                    members(failed, CredentialFindings::files)));
        }
        final List<TroubleRow> certificates = ofKind(faults, TroubleKind.CERTIFICATE_ENDS);
        if (!certificates.isEmpty()) {
            final TroubleRow first = certificates.getFirst();
            findings.add(Finding.of(
                    HealthCode.CERTIFICATE_ENDS,
                    (first.subject() == 0 ? "the server's" : "a member's") + " certificate " + expiry(first)
                            + (first.found() < 0 ? ": " : ": then ") + "no client can connect "
                            + (first.subject() == 0 ? "" : "to it ") + "over TLS",
                    members(certificates, CredentialFindings::expiry)));
        }
        final List<TroubleRow> clients = ofKind(faults, TroubleKind.CLIENT_CERTIFICATE_EXPIRES);
        if (!clients.isEmpty()) {
            final TroubleRow first = clients.getFirst();
            findings.add(Finding.of(
                    HealthCode.CLIENT_CERTIFICATE_EXPIRES,
                    (first.expected() == 1
                                    ? "a client's certificate "
                                    : "the first of " + first.expected() + " clients' certificates ")
                            + expiry(first) + "; expiry closes its sessions",
                    clients.stream()
                            .map(row -> new Concern("client", 0, row.text(), expiry(row)))
                            .toList()));
        }
        final List<TroubleRow> authorities = ofKind(faults, TroubleKind.CA_EXPIRES);
        if (!authorities.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.CA_EXPIRES,
                    "a CA " + expiry(authorities.getFirst()) + ", and with it all certificates that it issued",
                    members(authorities, CredentialFindings::expiry)));
        }
    }

    /**
     * Returns the faults of one kind, sorted by their {@code found} value, which for a certificate is the time until it
     * expires.
     */
    private static List<TroubleRow> ofKind(final List<TroubleRow> faults, final TroubleKind kind) {
        return faults.stream()
                .filter(fault -> fault.kind() == kind)
                .sorted(Comparator.comparingLong(TroubleRow::found))
                .toList();
    }

    private static List<Concern> members(final List<TroubleRow> rows, final Function<TroubleRow, String> detail) {
        return rows.stream()
                .filter(row -> row.subject() != 0)
                .map(row -> new Concern("member", row.subject() - 1, "", detail.apply(row)))
                .sorted(Comparator.comparingInt(Concern::id))
                .toList();
    }

    private static String expiry(final TroubleRow row) {
        return Figures.expiry(row.found());
    }

    private static String files(final TroubleRow row) {
        if (row.expected() == 0) {
            return "its secrets file";
        }
        return row.found() == 0 ? "its TLS files" : "its TLS files and its secrets file";
    }
}
