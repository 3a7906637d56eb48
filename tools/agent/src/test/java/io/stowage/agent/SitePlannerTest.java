package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.codecs.Tier;
import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.KernelRoots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SitePlannerTest {
    private static final String IP = "10.0.0.7";
    private static final UUID CLUSTER = new UUID(1, 2);

    @TempDir
    private Path directory = Path.of("");

    private SitePlanner planner = new SitePlanner(LongTimeoutProbe.ofFileSystems(), directory);

    @BeforeEach
    void plan() throws IOException {
        directory = directory.toRealPath();
        planner = new SitePlanner(LongTimeoutProbe.ofFileSystems(), directory);
    }

    @Test
    void shouldIgnoreAnIdentityFileBeneathAnUnmountedDisk() throws IOException {
        final Path path = directory.resolve("a");
        final ChunkSite unmounted = new ChunkSite(10202, path, 5, 2, path.toString());
        writeIdentity(1, IP, 10201, "a");

        assertThat(planner.named(List.of(path), node(unmounted), 10201)).containsExactly(unmounted);
    }

    @Test
    void shouldKeepPortsAndCapacitiesOfNamedDirectories() {
        // given
        final ChunkSite a = new ChunkSite(10201, directory.resolve("a"), 5);
        final ChunkSite b = new ChunkSite(10202, directory.resolve("b"), 6);

        // when
        final List<ChunkSite> sites =
                planner.named(List.of(directory.resolve("b"), directory.resolve("c")), node(a, b), 10201);

        // then
        assertThat(sites).containsExactly(b, new ChunkSite(10203, directory.resolve("c"), 0));
    }

    @Test
    void shouldGiveEachNamedDirectoryItsTierAndKeepIt() {
        final ChunkSite slow = new ChunkSite(10201, directory.resolve("slow"), 5);
        final List<Path> slowOnly = List.of(slow.directory());
        final List<Path> fast = List.of(directory.resolve("fast"));

        final List<ChunkSite> sites = new NamedDirectories(slowOnly, fast).sites(planner, node(slow), 10201);

        assertThat(sites).extracting(ChunkSite::tier).containsExactly(Tier.CAPACITY, Tier.PERFORMANCE);
        node().with(sites).save(directory);
        assertThat(AgentState.load(directory).sites()).isEqualTo(sites);
        assertThat(new NamedDirectories(fast, slowOnly).sites(planner, node(slow), 10201))
                .contains(slow);
        assertThatThrownBy(() -> new NamedDirectories(List.of(), fast).sites(planner, node(slow), 10201))
                .hasMessageContaining("would no longer be served");
        assertThatThrownBy(() -> new NamedDirectories(fast, fast)).hasMessageContaining("is named for both tiers");
    }

    @Test
    void shouldFillGapsBetweenPorts() {
        final ChunkSite existing =
                new ChunkSite(10202, directory.resolve("chunks").resolve("chunk-10202"), 0);

        final List<ChunkSite> sites =
                planner.named(List.of(directory.resolve("x"), directory.resolve("y")), node(existing), 10201);

        assertThat(sites).extracting(ChunkSite::port).containsExactly(10201, 10203);
    }

    @Test
    void shouldRefuseNewChunksIfTheDataFileSystemIsUnreadable() {
        final Path gone = directory.resolve("gone");
        final SitePlanner withoutDataDirectory = new SitePlanner(LongTimeoutProbe.ofFileSystems(), gone);

        assertThatThrownBy(() -> withoutDataDirectory.extend(node(), 3, 10201))
                .isInstanceOf(AgentException.class)
                .hasMessageStartingWith("cannot choose directories for new chunks, because the file system of " + gone
                        + " could not be read: ");
        // Existing chunks need no probe of the file system.
        final List<ChunkSite> known = List.of(new ChunkSite(10201, directory.resolve("a"), 0));
        assertThat(withoutDataDirectory.extend(new AgentState(IP, known, 1), 1, 10201))
                .isEqualTo(known);
    }

    @Test
    void shouldWaitForTheFileSystemOfTheDataDirectoryHoweverSlowItIs() {
        final FileSystemProbe zeroTimeoutProbe = new FileSystemProbe(KernelRoots.live(), 0);

        assertThat(new SitePlanner(zeroTimeoutProbe, directory).extend(node(), 1, 10201))
                .containsExactly(
                        new ChunkSite(10201, directory.resolve("chunks").resolve("chunk-10201"), 0));
    }

    @Test
    void shouldExpectTheMissingDiskAtTheMountPointThatAShiftLeftEmpty() throws IOException {
        final ChunkSite a = new ChunkSite(10201, directory.resolve("a"), 5, 1, "/a");
        final ChunkSite b = new ChunkSite(10202, directory.resolve("b"), 6, 2, "/b");
        writeIdentity(2, IP, 10202, "a");

        assertThat(planner.named(List.of(a.directory(), b.directory()), node(a, b), 10201))
                .containsExactly(
                        new ChunkSite(10202, a.directory(), 6, 2, ""), new ChunkSite(10201, b.directory(), 5, 1, "/b"));
    }

    @Test
    void shouldRefusePortsAbove65535() {
        assertThatThrownBy(() -> planner.named(List.of(directory.resolve("x"), directory.resolve("y")), node(), 65_535))
                .isInstanceOf(AgentException.class)
                .hasMessage("port 65536 of a chunk is not between 1 and 65535; choose another --first-port");
    }

    @Test
    void shouldRecogniseDisksByTheirIdentityFiles() throws IOException {
        // given two disks whose mount points have been swapped
        final ChunkSite a = new ChunkSite(10201, directory.resolve("a"), 5, 1, "/");
        final ChunkSite b = new ChunkSite(10202, directory.resolve("b"), 6, 2, "/");
        writeIdentity(1, IP, 10201, "b");
        writeIdentity(2, IP, 10202, "a");

        final List<ChunkSite> sites = planner.named(List.of(a.directory(), b.directory()), node(a, b), 10201);

        assertThat(sites)
                .containsExactly(
                        new ChunkSite(10202, a.directory(), 6, 2, ""), new ChunkSite(10201, b.directory(), 5, 1, ""));
    }

    @Test
    void shouldNotRecreateTheDirectoryOfAMissingDisk() {
        final ChunkSite gone = new ChunkSite(10201, directory.resolve("a"), 5, 1, "/");

        assertThat(planner.named(List.of(gone.directory()), node(gone), 10201)).containsExactly(gone);

        assertThat(gone.directory()).doesNotExist();
    }

    @Test
    void shouldNeverReuseThePortOfAFormerChunk() {
        final ChunkSite a = new ChunkSite(10201, directory.resolve("a"), 5, 1, "/");
        final ChunkSite b = new ChunkSite(10202, directory.resolve("b"), 6, 2, "/");
        final AgentState before = node(a, b).with(List.of(b));

        assertThat(planner.named(List.of(b.directory(), directory.resolve("c")), before, 10201))
                .extracting(ChunkSite::port)
                .containsExactly(10202, 10203);
    }

    @Test
    void shouldServeOnlyTheKnownOneOfTwoCopies() throws IOException {
        writeIdentity(1, IP, 10201, "a");
        writeIdentity(1, IP, 10201, "b");

        final ChunkSite known = new ChunkSite(10201, directory.resolve("b"), 5, 1, "/");
        final List<Path> paths = List.of(directory.resolve("a"), known.directory());

        assertThat(planner.named(paths, node(known), 10201))
                .containsExactly(new ChunkSite(10202, paths.getFirst(), 0), known);
        assertThat(planner.named(paths, node(), 10201)).allMatch(site -> site.isNew() && site.port() != 10201);
    }

    @Test
    void shouldGiveTheDiskOfAnotherNodeAPortOfItsOwn() throws IOException {
        // given a disk from another node, mounted in place of a dead disk that had the same port
        final ChunkSite dead = new ChunkSite(10201, directory.resolve("a"), 5, 1, "/");
        writeIdentity(9, "10.0.0.8", 10201, "a");

        assertThat(planner.named(List.of(dead.directory()), node(dead), 10201))
                .containsExactly(new ChunkSite(10202, dead.directory(), 0, 9, ""));
    }

    private static AgentState node(final ChunkSite... sites) {
        return new AgentState(IP, List.of(sites), 1);
    }

    private void writeIdentity(final int chunk, final String ip, final int port, final String directoryName)
            throws IOException {
        new ChunkIdentity(CLUSTER, chunk, ip, port).write(Files.createDirectories(directory.resolve(directoryName)));
    }
}
