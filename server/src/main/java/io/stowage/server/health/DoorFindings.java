package io.stowage.server.health;

import io.stowage.client.blocking.TroubleRow;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Role;
import io.stowage.codecs.TroubleKind;
import io.stowage.server.session.Refusals;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Creates the findings for clients that are refused for their secret, and for servers that have no secrets. */
final class DoorFindings {
    private DoorFindings() {}

    static void addLockouts(final List<Finding> findings, final List<TroubleRow> troubles) {
        final List<Concern> clients = troubles.stream()
                .filter(trouble -> trouble.kind() == TroubleKind.SECRET_REFUSED)
                .map(DoorFindings::client)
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

    private static Concern client(final TroubleRow trouble) {
        final Role role = Role.get((short) trouble.expected());
        return new Concern(
                role == Role.NULL_VAL
                        ? "client"
                        : role.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                // A member's sender ID is its member ID plus one.
                role == Role.MEMBER ? trouble.subject() - 1 : trouble.subject(),
                trouble.text().replaceAll("\\p{Cc}", "?"),
                (trouble.reason() == Reason.CREDENTIALS_NEEDED ? "the server has no secret for it" : "wrong secret")
                        + ", refused " + Figures.count(trouble.found(), "time"));
    }

    static void addMissingSecrets(final List<Finding> findings, final List<TroubleRow> troubles) {
        troubles.stream()
                .filter(trouble -> trouble.kind() == TroubleKind.NO_SECRETS)
                .forEach(trouble -> findings.add(Finding.of(
                        HealthCode.NO_SECRETS,
                        "the server has no secrets: each of the " + Figures.count(trouble.found(), "user")
                                + " of its machine may act in any role",
                        List.of())));
    }
}
