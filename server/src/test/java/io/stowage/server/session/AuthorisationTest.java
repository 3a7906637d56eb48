package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MemberControlDecoder;
import io.stowage.codecs.MemberStateHashDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.codecs.wire.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AuthorisationTest {
    private static final List<Integer> QUERIES = templateIdsBetween(150, 199);
    private static final List<Integer> COMMANDS = templateIdsBetween(20, 139);

    @Test
    void shouldAllowExtentManagersOnlyTheirCommands() {
        assertThat(commandsOf(Role.EXTENT_MANAGER, true))
                .containsExactly(50, 52, 53, 54, 55, 56, 57, 58, 59, 60, 61, 62, 63, 64, 65, 66, 88);
    }

    @Test
    void shouldAllowChunksOnlyTheirCommands() {
        assertThat(commandsOf(Role.CHUNK, true)).containsExactly(20, 24, 32, 34, 35);
    }

    @Test
    void shouldAllowServiceManagerOnlyItsCommands() {
        assertThat(commandsOf(Role.SERVICE_MANAGER, true)).containsExactly(20, 23, 84, 85, 88);
    }

    @Test
    void shouldAllowOperatorAllCommandsIfItMayActForOthers() {
        assertThat(commandsOf(Role.OPERATOR, true)).isEqualTo(COMMANDS);
    }

    @Test
    void shouldRestrictOperatorIfItMayNotActForOthers() {
        assertThat(commandsOf(Role.OPERATOR, false))
                .doesNotContainAnyElementsOf(templateIdsBetween(52, 79))
                .doesNotContain(50)
                .doesNotContain(KeepAliveDecoder.TEMPLATE_ID)
                .hasSize(COMMANDS.size() - commandsOf(Role.EXTENT_MANAGER, true).size() - 1);
    }

    @Test
    void shouldAllowQueriesFromAllClientsExceptChunks() {
        final Authorisation authorisation = new Authorisation(false);
        for (final Role role : List.of(Role.EXTENT_MANAGER, Role.SERVICE_MANAGER, Role.OPERATOR)) {
            assertThat(QUERIES).allMatch(templateId -> authorisation.maySend(role, templateId));
        }
        assertThat(QUERIES).noneMatch(templateId -> authorisation.maySend(Role.CHUNK, templateId));
    }

    @Test
    void shouldMatchQueryPermissionsInJavadocTable() throws IOException {
        final String source = Files.readString(Path.of("src/main/java/io/stowage/server/session/Authorisation.java"));
        final Authorisation authorisation = Authorisation.ofMember(true);
        for (final Role role :
                List.of(Role.EXTENT_MANAGER, Role.CHUNK, Role.SERVICE_MANAGER, Role.OPERATOR, Role.MEMBER)) {
            final int row = source.indexOf("<tr><td>" + role + "</td>");
            assertThat(source.substring(row, source.indexOf("</tr>", row)))
                    .endsWith(authorisation.maySend(role, QUERIES.getFirst()) ? "<td>all</td>" : "<td>none</td>");
        }
    }

    @Test
    void shouldRecogniseOnlyCommandAndQueryTemplates() {
        final Authorisation authorisation = new Authorisation(true);
        for (int templateId = -1; templateId <= 70_000; templateId++) {
            assertThat(authorisation.isKnown(templateId))
                    .as("template %s", templateId)
                    .isEqualTo(COMMANDS.contains(templateId) || QUERIES.contains(templateId));
        }
    }

    @Test
    void shouldAuthoriseClusterMessagesByRole() {
        final Authorisation ofMember = Authorisation.ofMember(true);

        assertThat(ofMember.maySend(Role.OPERATOR, MemberControlDecoder.TEMPLATE_ID))
                .isTrue();
        assertThat(ofMember.maySend(Role.SERVICE_MANAGER, MemberControlDecoder.TEMPLATE_ID))
                .isFalse();
        assertThat(ofMember.maySend(Role.MEMBER, MemberStateHashDecoder.TEMPLATE_ID))
                .isTrue();
        assertThat(ofMember.maySend(Role.OPERATOR, MemberStateHashDecoder.TEMPLATE_ID))
                .isFalse();
        assertThat(commandsOf(Role.MEMBER, true)).isEmpty();
        assertThat(COMMANDS).allMatch(templateId -> ofMember.maySend(Role.OPERATOR, templateId));
    }

    @Test
    void shouldRefuseMemberListOnStandaloneServer() {
        assertThat(new Authorisation(true).lacksMembers(SetMemberListDecoder.TEMPLATE_ID))
                .isTrue();
        assertThat(Authorisation.ofMember(true).lacksMembers(SetMemberListDecoder.TEMPLATE_ID))
                .isFalse();
        assertThat(COMMANDS.stream().filter(new Authorisation(true)::lacksMembers))
                .containsExactly(SetMemberListDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldLetOnlyOperatorActAsAnotherRole() {
        for (final boolean operatorMay : new boolean[] {true, false}) {
            final Authorisation authorisation = new Authorisation(operatorMay);
            for (final Role session : Role.values()) {
                for (final Role named : Role.values()) {
                    final boolean another = operatorMay
                            && session == Role.OPERATOR
                            && (named == Role.EXTENT_MANAGER || named == Role.CHUNK);
                    assertThat(authorisation.mayActAs(session, named))
                            .as("%s as %s", session, named)
                            .isEqualTo(session == named || another);
                }
            }
        }
    }

    private static List<Integer> commandsOf(final Role role, final boolean operatorMayActForOthers) {
        final Authorisation authorisation = new Authorisation(operatorMayActForOthers);
        return IntStream.rangeClosed(0, 149)
                .filter(templateId -> authorisation.maySend(role, templateId))
                .boxed()
                .toList();
    }

    private static List<Integer> templateIdsBetween(final int first, final int last) {
        return Messages.names().keySet().stream()
                .filter(templateId -> templateId >= first && templateId <= last)
                .toList();
    }
}
