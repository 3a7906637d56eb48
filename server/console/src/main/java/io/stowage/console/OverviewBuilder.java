package io.stowage.console;

import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.common.status.StatusSnapshot;
import io.stowage.common.text.Json;
import io.stowage.server.admin.HostView;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.UnresponsiveFindings;
import io.stowage.server.host.HostContext;
import io.stowage.server.http.Answer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the cluster's state from the local server and builds an {@link Overview}. Not thread-safe. */
final class OverviewBuilder implements Function<Overview.Scope, Overview> {
    private final HostView view;
    private final String version;
    private final HostContext<?> host;
    private final @Nullable Members members;
    private final RecentEvents events = new RecentEvents();

    OverviewBuilder(final HostView view, final HostContext<?> host, final String version) {
        this.version = version;
        this.view = view;
        this.host = host;
        members = host instanceof ClusterMemberContext member ? new Members(member) : null;
    }

    @Override
    public Overview apply(final Overview.Scope scope) {
        // A member without a leader may have arbitrarily stale state, so it is not shown. A standalone server reports
        // what it waits for as a finding.
        final List<MemberAnswer> answers =
                members == null || !view.obstacle().isEmpty() ? List.of() : members.answers();
        final String obstacle = view.obstacle();
        if (members != null && !obstacle.isEmpty()) {
            final String why = members.name() + " waits for " + obstacle;
            final Diagnosis diagnosis = members.withoutLeader(why);
            final boolean isCutOff = diagnosis.findings().getFirst().code() == HealthCode.MEMBER_SILENT;
            return unknown(diagnosis, isCutOff ? "This member is cut off" : "This member is unavailable", why);
        }
        final long startNs = System.nanoTime();
        try {
            return view.read(state -> known(state, answers, scope, startNs));
        } catch (final StowageException e) {
            final String why = obstacle.isEmpty() ? String.valueOf(e.getMessage()) : "the server waits for " + obstacle;
            return unknown(UnresponsiveFindings.ofAll(List.of(), Set.of(), "", why), "This server is unavailable", why);
        }
    }

    private Overview known(
            final BlockingQueries state,
            final List<MemberAnswer> answers,
            final Overview.Scope scope,
            final long startNs) {
        final StatusSnapshot snapshot = new StatusSnapshot(state, answers);
        final Diagnosis diagnosis = snapshot.diagnosis();
        final String about = ClusterJson.about(snapshot) + (members == null ? "" : "; seen by " + members.name());
        final boolean hasMap = scope == Overview.Scope.MAP;
        final Verdict verdict = Verdict.of(diagnosis, hasMap ? snapshot.fleet() : snapshot.affected());
        return overview(
                verdict,
                about,
                hasMap ? pageData(verdict, about, cluster(state, snapshot)) : null,
                diagnosis,
                ConsoleResponses.json(HTTP_OK, snapshot.status()),
                startNs);
    }

    private Map<String, @Nullable Object> cluster(final BlockingQueries state, final StatusSnapshot snapshot) {
        final List<Integer> memberIds =
                host instanceof ClusterMemberContext member ? member.members().ids() : List.of();
        return ClusterJson.of(snapshot)
                .with("members", snapshot.members(memberIds))
                .with("events", events.read(state, view.events(), snapshot.fleet()));
    }

    private Overview unknown(final Diagnosis diagnosis, final String title, final String why) {
        final Verdict verdict = Verdict.of(diagnosis, Fleet.NONE)
                .withHeadline(title, why + ". Until then, the cluster's health is not known here.");
        final String about = members == null ? "" : members.name();
        return overview(
                verdict,
                about,
                pageData(verdict, about, null),
                diagnosis,
                ConsoleResponses.error(HTTP_UNAVAILABLE, why),
                System.nanoTime());
    }

    private Answer pageData(final Verdict verdict, final String about, final @Nullable Object cluster) {
        final Map<String, @Nullable Object> json = Json.object(
                "verdict", verdict,
                "about", about,
                "version", version,
                "directory", host.directory().toAbsolutePath(),
                "cluster", cluster);
        return ConsoleResponses.json(HTTP_OK, json);
    }

    private static Overview overview(
            final Verdict verdict,
            final String about,
            final @Nullable Answer pageData,
            final Diagnosis diagnosis,
            final Answer status,
            final long startNs) {
        return new Overview(
                ConsoleResponses.of(HTTP_OK, "text/html", FirstPage.of(verdict, about, Instant.now())),
                pageData,
                ConsoleResponses.json(HTTP_OK, diagnosis.page()),
                status,
                startNs,
                System.nanoTime() - startNs);
    }
}
