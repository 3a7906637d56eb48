package io.stowage.server.health;

import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Role;
import io.stowage.codecs.TroubleKind;
import io.stowage.server.session.Exposure;
import io.stowage.server.session.Refusals;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Creates the findings for clients that are refused for their secret or are outdated, and for servers that let in too many. */
final class AuthenticationFindings {
    private AuthenticationFindings() {}

    static void addLockouts(final List<Finding> findings, final List<TroubleRow> faults) {
        final List<Concern> clients = faults.stream()
                .filter(fault -> fault.kind() == TroubleKind.SECRET_REFUSED)
                .map(AuthenticationFindings::client)
                .sorted(Comparator.comparing(Concern::kind)
                        .thenComparing(Concern::name)
                        .thenComparingInt(Concern::id))
                .toList();
        if (!clients.isEmpty()) {
            findings.add(Finding.of(
                    HealthCode.SECRET_REFUSED,
                    (clients.size() < Refusals.MAX_LOCKOUTS ? "" : "at least ")
                            + Figures.count(clients.size(), "client") + " refused for a wrong or missing secret",
                    clients));
        }
    }

    private static Concern client(final TroubleRow fault) {
        final Role role = Role.get((short) fault.expected());
        return new Concern(
                roleOf(fault),
                // A member's sender ID is its member ID plus one.
                role == Role.MEMBER ? fault.subject() - 1 : fault.subject(),
                textOf(fault),
                (fault.reason() == Reason.CREDENTIALS_NEEDED ? "the server has no secret for it" : "wrong secret")
                        + ", refused " + Figures.count(fault.found(), "time"));
    }

    static void addOutdatedClients(final List<Finding> findings, final List<TroubleRow> faults) {
        final List<TroubleRow> clients = faults.stream()
                .filter(fault -> fault.kind() == TroubleKind.CLIENT_OUTDATED)
                .sorted(Comparator.comparing(AuthenticationFindings::nameOf))
                .toList();
        if (!clients.isEmpty()) {
            final TroubleRow first = clients.getFirst();
            findings.add(Finding.of(
                    HealthCode.CLIENT_OUTDATED,
                    "feature level 9 waits for the upgrade of " + nameOf(first) + " (version 0." + first.subject() + ')'
                            + (first.found() == 1 ? "" : " and " + Figures.count(first.found() - 1, "other client")),
                    clients.stream()
                            .map(row -> new Concern("client", 0, nameOf(row), "version 0." + row.subject()))
                            .toList()));
        }
    }

    static void addMissingKeys(final List<Finding> findings, final List<TroubleRow> faults) {
        final List<Concern> ems = faults.stream()
                .filter(fault -> fault.kind() == TroubleKind.KEYS_MISSING)
                .map(fault -> Concern.of("extent manager", fault.subject(), ""))
                .toList();
        if (!ems.isEmpty()) {
            findings.add(new Finding(
                    HealthCode.CLIENT_OUTDATED,
                    Level.WARN,
                    "a retry by " + Figures.count(ems.size(), "extent manager") + " can reserve or release space twice",
                    ems,
                    "send an Idempotency-Key with each HTTPS command; see docs/coding/https.md",
                    null));
        }
    }

    private static String nameOf(final TroubleRow fault) {
        return (roleOf(fault) + ' ' + textOf(fault)).strip();
    }

    private static String roleOf(final TroubleRow fault) {
        final Role role = Role.get((short) fault.expected());
        return role == Role.NULL_VAL
                ? "client"
                : role.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String textOf(final TroubleRow fault) {
        return fault.text().replaceAll("\\p{Cc}", "?");
    }

    static void addExposures(final List<Finding> findings, final List<TroubleRow> faults) {
        for (final TroubleRow fault : faults) {
            if (fault.kind() == TroubleKind.NO_SECRETS) {
                findings.add(Finding.of(
                        HealthCode.NO_SECRETS,
                        "the server has no secrets: every user of its machine may act in any role",
                        List.of()));
            }
        }
        final String open = faults.stream()
                .filter(fault -> fault.kind() == TroubleKind.ACCESS_UNPROTECTED)
                .map(fault -> Exposure.describe(fault.found()))
                .collect(Collectors.joining("; "));
        if (!open.isEmpty()) {
            findings.add(Finding.of(HealthCode.ACCESS_UNPROTECTED, open, List.of()));
        }
    }
}
