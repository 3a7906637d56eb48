package io.stowage.tools.cluster;

import io.stowage.common.text.ToolException;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MemberFiles;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command about a cluster that asks a member which runs on this machine. */
abstract class LocalMembersCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory directory = new DataDirectory();

    /** Data directories of the members on this machine. */
    final List<Path> members() {
        final List<Path> members = MemberFiles.find(directory.path());
        if (members.isEmpty()) {
            throw noMember("");
        }
        return members;
    }

    /** Complains that none is here. */
    final ToolException noMember(final String otherwise) {
        return new ToolException("no cluster member found in " + directory.path()
                + "; give a member's data directory, or the parent directory of all members, with --dir" + otherwise);
    }

    final DataDirectory directory() {
        return directory;
    }

    final CommandSpec spec() {
        return spec;
    }

    /** What they know. */
    final MembersView view() {
        final List<Path> members = members();
        final MembersView view = MembersView.ask(members);
        if (view == null) {
            throw silence(members);
        }
        return view;
    }

    /** Complains that none leads. */
    static ToolException noLeader() {
        return new ToolException(
                "no member leads at the moment; a majority of the members has to run and reach each other");
    }

    /** Complains that none of these answers. */
    final ToolException silence(final List<Path> members) {
        if (MembersView.isAnyAlive(members)) {
            return new ToolException("a member in " + directory.path()
                    + " is running but does not answer: it is starting, or waiting for a majority; check that the others are"
                    + " running and can reach each other, and try again");
        }
        return new ToolException("no member answers in " + directory.path()
                + "; start it with 'stowage serve', or try on the machine of another one");
    }

    final Terminal terminal() {
        return Invocation.of(spec).terminal();
    }
}
